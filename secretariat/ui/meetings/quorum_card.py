"""The card of a meeting's quorum, with the ways to its roll and to the ties between its voters."""

from __future__ import annotations

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QWidget

from secretariat.association.rules import ASSEMBLIES
from secretariat.base.i18n import _, ngettext
from secretariat.meetings.phrases import (
    capitalised,
    quorum_sentence,
    quorum_steps,
    votes_text,
)
from secretariat.meetings.rows import MeetingSheet, RollSheet
from secretariat.meetings.rules import Presence
from secretariat.ui.draw import BarPart
from secretariat.ui.widgets.basics import button, label, row
from secretariat.ui.widgets.charts import Gauge, Legend
from secretariat.ui.widgets.panels import Card, SectionTitle


class QuorumCard(Card):
    """The quorum that is needed, and who was recorded so far."""

    roll_asked = Signal()
    ties_asked = Signal()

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
        self.roll = button(_("Electoral roll"), "link", compact=True, on=self.roll_asked.emit)
        self.ties = button(_("Ties between voters"), "link", compact=True, on=self.ties_asked.emit)
        self.compute = button(_("Show the computation"), "link", compact=True, on=self.toggle)
        self.add(
            self.heading,
            row(None, self.gauge, None),
            self.legend,
            self.sentence,
            self.steps,
            row(self.roll, None, self.compute),
            row(self.ties, None),
        )

    def toggle(self) -> None:
        """Show or hide the computation."""
        self.steps.setVisible(self.steps.isHidden())
        self.compute.setText(_("Show the computation") if self.steps.isHidden() else _("Hide the computation"))

    def show_roll(self, sheet: MeetingSheet, roll: RollSheet) -> None:
        """Show the quorum of a roll with the presences recorded."""
        self.ties.setVisible(sheet.kind in ASSEMBLIES)
        quorum = roll.quorum
        parts = [
            BarPart(value=sheet.presences[Presence.PRESENT], token="info_fill", text=_("in the room")),
            BarPart(value=sheet.presences[Presence.REMOTE], token="accent", text=_("remotely")),
        ]
        if quorum.counts_represented:
            count = sheet.presences[Presence.REPRESENTED]
            word = ngettext("member represented", "members represented", count)
            parts.append(BarPart(value=count, token="plum_fill", text=word))
        there = sum(int(part.value) for part in parts)
        said = [BarPart(value=part.value, token=part.token, text=f"{part.value:n} {part.text}") for part in parts]
        needed = quorum.threshold or 0
        self.legend.set_parts([part for part in said if part.value])
        self.legend.setVisible(bool(there))
        self.heading.text.setText(_("Quorum") if there or quorum.threshold is None else _("Quorum to reach"))
        self.article.setText(_("{article} of the statutes", article=quorum.article) if quorum.article else "")
        figure, caption = (
            (str(there), _("there, {needed} required", needed=needed))
            if there
            else (str(needed), _("required of {base}", base=quorum.base))
        )
        sentence = quorum_sentence(quorum)
        self.gauge.set_gauge(
            said,
            total=max(quorum.base, 1),
            threshold=needed,
            figure=figure,
            caption=caption,
            sentence=_("Quorum: {figure} {caption}. {sentence}", figure=figure, caption=caption, sentence=sentence),
        )
        self.gauge.setVisible(quorum.threshold is not None)
        self.sentence.setText(sentence if quorum.member_count else capitalised(votes_text(0)))
        self.steps.setText("\n".join(f"{at}. {step}" for at, step in enumerate(quorum_steps(quorum), start=1)))
