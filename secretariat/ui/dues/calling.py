"""The dialog that calls dues: terms at the left, whom it calls and whom it cannot at the right, then one step."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from datetime import date
from typing import Any

from PySide6.QtCore import QSize, Signal
from PySide6.QtWidgets import QWidget

from secretariat.base.dates import Tense
from secretariat.base.errors import Refusal
from secretariat.base.formats import date_text, money
from secretariat.base.i18n import _, ngettext
from secretariat.base.progress import Progress
from secretariat.directory.rows import AssemblyVotes
from secretariat.dues.commands import CallDues, CallMissing
from secretariat.dues.phrases.scales import PRORATAS
from secretariat.dues.rows import CampaignDraft, CampaignPreview, CampaignRow
from secretariat.dues.rules import TERM
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import SheetDialog
from secretariat.ui.dues.scale_vote import unvoted_text
from secretariat.ui.live import Live
from secretariat.ui.pause import pause
from secretariat.ui.widgets.basics import boxed, button, clear, column, fill, label, line, row
from secretariat.ui.widgets.dates import DateEdit
from secretariat.ui.widgets.fields import ComboField
from secretariat.ui.widgets.form import Form
from secretariat.ui.widgets.notices import ResultStrip
from secretariat.ui.widgets.panels import Panel, ScrollColumn
from secretariat.ui.widgets.progress import JobBar
from secretariat.ui.widgets.recording import point_at

_PAUSE_MS = 200
_SIZE = QSize(860, 560)


@dataclass(frozen=True, slots=True, kw_only=True)
class Calling:
    """What a call asks: ``command`` reads the form and raises ``Invalid``; the others run away from the window."""

    command: Callable[[], Any]
    preview: Callable[[Any], CampaignPreview]
    carry_out: Callable[[Any, Progress], Any]


class CallDialog(SheetDialog):
    """Calls a year, or the members whom a campaign has not called yet. ``called`` when it is done."""

    called = Signal()
    member_asked = Signal(int)

    def __init__(self, parent: QWidget | None, context: UiContext, title: str, subtitle: str) -> None:
        super().__init__(parent, title, subtitle, size=_SIZE)
        self._context = context
        self._preview: CampaignPreview | None = None
        self._job: Any = None
        self._asked = 0
        self.form = Form()
        self.strip = ResultStrip("bad")
        self.strip.set_result("bad", "")
        self.figure = label("", "fig")
        self.sentence = label("", "", wrap=True)
        self._by_category = column(spacing=4)
        self._left_out = column()
        self.jobs = JobBar()
        self._wait = pause(self, _PAUSE_MS, self.look)
        self.cancel = self.add_button(_("Cancel"), on=self.reject)
        self.go = self.add_button(_("Call the dues"), "primary", icon="check", on=self.call, is_default=True)
        self.go.setEnabled(False)

    def add_days(self, called_on: date, due_on: date) -> None:
        """Ask for the day of the call, which is today, and for the last day to pay."""
        self.form.add(
            "called_on",
            _("Day of the call"),
            DateEdit(Tense.EITHER, called_on, today=lambda: called_on),
            6,
            required=True,
        )
        due = DateEdit(Tense.COMING, due_on, today=lambda: called_on)
        self.form.add("due_on", _("Due date"), due, 6, required=True)

    def build(self, calling: Calling, draft_name: str) -> None:
        """Lay out the form and the preview, once the form has its fields."""
        self.keep_typed(self._context.drafts, draft_name, self.form)
        self._calling = calling
        left = Panel("surface", margins=(0,), spacing=12)
        left.setFixedWidth(320)
        left.add(self.form, self.strip)
        self.form.finish()
        right = Panel("soft", margins=(16, 14, 16, 14), spacing=10)
        self._by_category_panel = boxed(self._by_category)
        right.add(self.figure, self.sentence, self._by_category_panel)
        self._problems_title = label("", "strong", wrap=True)
        self._problems = boxed(column(line(), self._problems_title, self._left_out))
        right.add(self._problems, None)
        self._problems.hide()
        fill(self.body, (row(ScrollColumn(left), (ScrollColumn(right), 1), spacing=24), 1), self.jobs)
        self.form.changed.connect(lambda _key: self._wait.start())
        self.form.submitted.connect(self.call)
        self.form.focus("called_on")
        self.look()

    # Preview

    def look(self) -> None:
        """Ask for the preview of what is typed."""
        command = self._read()
        if command is None:
            return
        self._asked += 1
        asked = self._asked
        preview = self._calling.preview
        act(
            self._context,
            lambda _progress: (asked, preview(command)),
            on_done=self._show_preview,
            on_refused=self._refused,
            owner=self,
        )

    def _show_preview(self, answer: tuple[int, CampaignPreview]) -> None:
        asked, preview = answer
        if asked != self._asked:
            return
        self._preview = preview
        self.figure.setText(money(preview.total, preview.currency))
        said = [ngettext("{count} member to call", "{count} members to call", preview.count)]
        if preview.reduced_count:
            said.append(
                ngettext(
                    "{count} of them with a reduced amount",
                    "{count} of them with a reduced amount",
                    preview.reduced_count,
                )
            )
        if preview.reductions.count:
            said.append(
                ngettext(
                    "{count} reduction by rule ({amount})",
                    "{count} reductions by rule ({amount})",
                    preview.reductions.count,
                    amount=money(-preview.reductions.amount, preview.currency),
                )
            )
        if preview.exempt_count:
            said.append(
                ngettext(
                    "{count} exempt member is not called", "{count} exempt members are not called", preview.exempt_count
                )
            )
        self.sentence.setText(" · ".join(said))
        clear(self._by_category)
        for name, figure in preview.by_category.items():
            words = ngettext("{name}: {count} member", "{name}: {count} members", figure.count, name=name)
            amount = label(money(figure.amount, preview.currency), "strong")
            self._by_category.addWidget(boxed(row((label(words), 1), amount, spacing=12)))
        self._show_left_out(preview)
        self.go.setEnabled(preview.count > 0)
        verb = ngettext("Call {count} due", "Call {count} dues", preview.count)
        self.go.setText(verb if preview.count else _("Nobody to call"))

    def _show_left_out(self, preview: CampaignPreview) -> None:
        clear(self._left_out)
        count = len(preview.left_out)
        self._problems.setVisible(bool(count))
        self._problems_title.setText(
            ngettext(
                "{count} member cannot be called yet; you can call it later.",
                "{count} members cannot be called yet; you can call them later.",
                count,
            )
        )
        for left in preview.left_out[:100]:
            open_ = button(left.name, "link", compact=True, on=self._open_member(left.party_id))
            why = label(str(left.problem), "small", wrap=True)
            self._left_out.addWidget(boxed(column(row(open_, None, spacing=0), why, spacing=0)))
        if count > 100:
            more = ngettext("and {count} more", "and {count} more", count - 100)
            self._left_out.addWidget(label(more, "small"))

    def _open_member(self, party_id: int) -> Callable[[], None]:
        def open_it() -> None:
            self.reject()
            self.member_asked.emit(party_id)

        return open_it

    # The step itself

    def call(self) -> None:
        """Call the dues as shown, with progress and a way to stop."""
        if self._job is not None or self._preview is None or not self._preview.count:
            return
        command = self._read()
        if command is None:
            return
        self.go.setEnabled(False)
        carry_out = self._calling.carry_out
        self._job = act(
            self._context,
            lambda progress: carry_out(command, progress),
            on_done=self._done,
            on_refused=self._refused,
            title=_("Calling the dues"),
            owner=self,
        )
        self.jobs.follow(self._job)
        self._job.ended.connect(self._ended)

    def reject(self) -> None:
        if self._job is not None:
            self._job.cancel()
            return
        super().reject()

    def _done(self, _result: Any) -> None:
        self._job = None
        self.called.emit()
        self.accept()

    def _ended(self) -> None:
        self._job = None
        self.go.setEnabled(True)

    def _refused(self, refusal: Refusal) -> None:
        if not point_at(self.form, refusal):
            self.strip.set_result("bad", str(refusal))
            self.go.setEnabled(False)

    def _read(self) -> Any:
        self.strip.set_result("bad", "")
        if not self.form.validate_all():
            return None
        try:
            return self._calling.command()
        except Refusal as refusal:
            self._refused(refusal)
            return None


class CallYearDialog(CallDialog):
    """Calls the dues of the next year."""

    def __init__(self, parent: QWidget | None, context: UiContext, draft: CampaignDraft) -> None:
        subtitle = _(
            "From {starts_on} to {ends_on}", starts_on=date_text(draft.starts_on), ends_on=date_text(draft.ends_on)
        )
        super().__init__(parent, context, _("Call the dues of {year}", year=draft.label), subtitle)
        self._draft = draft
        form = self.form
        self.add_days(draft.called_on, draft.due_on)
        self.ahead = label("", "small", wrap=True)
        form.add_widget(self.ahead)
        form.changed.connect(lambda _key: self._say_ahead())
        scales = ComboField([(scale.id, scale.name) for scale in draft.scales])
        form.add("scale_id", _("Scale"), scales)
        self.vote, self._votes = label("", "small", tone="warn", wrap=True), AssemblyVotes()
        form.add_widget(self.vote)
        form.add(
            "prorata",
            _("Who joins during the year pays"),
            ComboField([(method, _(text)) for method, text in PRORATAS.items()]),
        )
        form.set_values({"scale_id": draft.scale_id, "prorata": draft.prorata})
        dues = context.opened.dues
        self.build(
            Calling(command=self._command, preview=dues.campaign_preview, carry_out=dues.call_dues),
            f"call:{draft.year}",
        )
        self._say_ahead()
        form.changed.connect(lambda _key: self._say_vote(self._votes))
        self._live = Live(self, context, lambda app: app.directory.assembly_votes(), self._say_vote)

    def _say_vote(self, votes: AssemblyVotes) -> None:
        self._votes, chosen = votes, self.form.values()["scale_id"]
        said = "".join(unvoted_text(each, votes) for each in self._draft.scales if each.id == chosen)
        self.vote.setText(said)
        self.vote.setVisible(bool(said))

    def _say_ahead(self) -> None:
        draft, day = self._draft, self.form.values()["called_on"]
        self.ahead.setVisible(day is not None and day < draft.starts_on)
        self.ahead.setText(
            _(
                "Called before {day}, these dues are in the accounts of the year before: as owed, and set "
                "apart as income of {year}.",
                day=date_text(draft.starts_on),
                year=draft.label,
            )
        )

    def _command(self) -> CallDues:
        draft, values = self._draft, self.form.values()
        return CallDues(
            year=draft.year,
            label=draft.label,
            starts_on=draft.starts_on,
            ends_on=draft.ends_on,
            called_on=values["called_on"],
            due_on=values["due_on"],
            scale_id=values["scale_id"],
            prorata=values["prorata"],
        )


class CallMissingDialog(CallDialog):
    """Calls the members whom a campaign has not called yet."""

    def __init__(self, parent: QWidget | None, context: UiContext, campaign: CampaignRow, today: Any) -> None:
        super().__init__(
            parent,
            context,
            _("Call more members for {year}", year=campaign.label),
            _("Who joined since, and those whose headcount or category was missing."),
        )
        self._campaign = campaign
        self.add_days(today, max(campaign.due_on, today + TERM))
        dues = context.opened.dues
        self.build(
            Calling(command=self._command, preview=dues.missing_preview, carry_out=dues.call_missing),
            f"call:missing:{campaign.id}",
        )

    def _command(self) -> CallMissing:
        values = self.form.values()
        return CallMissing(campaign_id=self._campaign.id, called_on=values["called_on"], due_on=values["due_on"])
