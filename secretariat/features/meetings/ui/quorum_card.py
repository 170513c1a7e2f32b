"""Show the quorum card of a meeting, with a link to its roll."""

from __future__ import annotations

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _, ngettext
from secretariat.core.text_normalization import capitalise_first
from secretariat.features.meetings.rows import MeetingDetail, RollDetail
from secretariat.features.meetings.rules import AttendanceStatus
from secretariat.features.meetings.text import explain_quorum, format_quorum_summary, format_vote_count
from secretariat.ui.badge_and_gauge_painting import BarPart
from secretariat.ui.widgets.basic_controls import button, label, row
from secretariat.ui.widgets.charts import Gauge, Legend
from secretariat.ui.widgets.layout_containers import CardPanel, SectionTitle


class MeetingQuorumCard(CardPanel):
    """Show the required quorum and the attendance recorded so far."""

    roll_requested = Signal()
    tool_requested = Signal()

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(margins=(16, 10, 16, 12), spacing=6, parent=parent)
        self.heading = SectionTitle(_("Quorum"), role="sub")
        self.article = label("", "small")
        self.heading.layout_().addWidget(self.article)
        self.gauge = Gauge(160)
        self.legend = Legend()
        self.sentence = label("", "small", wrap=True)
        self.steps = label("", "small", wrap=True)
        self.steps.hide()
        self.roll = button(_("Electoral roll"), "link", compact=True, on=self.roll_requested.emit)
        self.tool_link = button("", "link", compact=True, on=self.tool_requested.emit)
        self.compute = button(_("Show the computation"), "link", compact=True, on=self.toggle_computation)
        self.add(
            self.heading,
            row(None, self.gauge, None),
            self.legend,
            self.sentence,
            self.steps,
            row(self.roll, None, self.compute),
            row(self.tool_link, None),
        )

    def toggle_computation(self) -> None:
        """Show or hide the steps that compute the quorum."""
        self.steps.setVisible(self.steps.isHidden())
        self.compute.setText(_("Show the computation") if self.steps.isHidden() else _("Hide the computation"))

    def show_tool_link(self, title: str) -> None:
        """Show the link to the tool that an optional feature offers for the roll; an empty title hides it."""
        self.tool_link.setText(title)
        self.tool_link.setVisible(bool(title))

    def show_roll(self, detail: MeetingDetail, roll: RollDetail) -> None:
        """Show the quorum of a roll against the recorded attendance."""
        quorum = roll.quorum
        parts = [
            BarPart(value=detail.presences[AttendanceStatus.PRESENT], token="info_fill", text=_("in the room")),
            BarPart(value=detail.presences[AttendanceStatus.REMOTE], token="accent", text=_("remotely")),
        ]
        if quorum.counts_represented:
            count = detail.presences[AttendanceStatus.REPRESENTED]
            text = ngettext("member represented", "members represented", count)
            parts.append(BarPart(value=count, token="plum_fill", text=text))
        attending_count = sum(int(part.value) for part in parts)
        labelled_parts = [
            BarPart(value=part.value, token=part.token, text=f"{part.value:n} {part.text}") for part in parts
        ]
        needed = quorum.threshold or 0
        self.legend.set_parts([part for part in labelled_parts if part.value])
        self.legend.setVisible(bool(attending_count))
        self.heading.text.setText(_("Quorum") if attending_count or quorum.threshold is None else _("Quorum to reach"))
        self.article.setText(_("{article} of the statutes", article=quorum.article) if quorum.article else "")
        figure, caption = (
            (str(attending_count), _("there, {needed} required", needed=needed))
            if attending_count
            else (str(needed), _("required of {base}", base=quorum.base))
        )
        sentence = format_quorum_summary(quorum)
        self.gauge.set_gauge(
            labelled_parts,
            total=max(quorum.base, 1),
            threshold=needed,
            figure=figure,
            caption=caption,
            sentence=_("Quorum: {figure} {caption}. {sentence}", figure=figure, caption=caption, sentence=sentence),
        )
        self.gauge.setVisible(quorum.threshold is not None)
        self.sentence.setText(sentence if quorum.member_count else capitalise_first(format_vote_count(0)))
        self.steps.setText(
            "\n".join(f"{number}. {step}" for number, step in enumerate(explain_quorum(quorum), start=1))
        )
