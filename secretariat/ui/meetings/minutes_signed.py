"""Beside signed minutes: who signed them, and what is to be done now."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import TYPE_CHECKING, Any

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QPushButton, QVBoxLayout, QWidget

from secretariat.association.rules import ASSEMBLIES
from secretariat.base.dates import add_months
from secretariat.base.formats import date_text, day_month, enumeration, full_day_month
from secretariat.base.i18n import _, ngettext, pgettext
from secretariat.bodies.commands import RecordDeclaration
from secretariat.directory.places import (
    Bodies,
    MeetingStep,
    MinutesRegister,
    OneMeeting,
    Place,
    SendingMinutes,
    YourStatutes,
)
from secretariat.meetings.register.rows import Afterwards, ApprovalRow
from secretariat.meetings.register.rules import SealKind, grouped
from secretariat.meetings.register.rules.witnesses import SHORTEST
from secretariat.meetings.rows import MeetingSheet
from secretariat.meetings.rules import ENDINGS, LOCKED_MINUTES, MinutesState
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.live import Live
from secretariat.ui.meetings.meeting_papers import MeetingPapers
from secretariat.ui.meetings.minutes_course import MinutesCourse
from secretariat.ui.meetings.minutes_pack import ask_pack
from secretariat.ui.meetings.minutes_standing import later_name
from secretariat.ui.widgets.basics import Avatar, Picture, Tile, boxed, button, clear, column, label, line, row
from secretariat.ui.widgets.panels import Panel, ScrollColumn

if TYPE_CHECKING:
    from secretariat.application import Application
    from secretariat.ui.meetings.minutes import MinutesView

_TOP = Qt.AlignmentFlag.AlignTop


def _read(app: Application, meeting_id: int) -> tuple[ApprovalRow, Afterwards | None]:
    approval = app.register.approval(meeting_id)
    return approval, app.register.afterwards(meeting_id) if approval.state in LOCKED_MINUTES else None


class SignedPanel(Panel):
    """One task a line, each with its button; ``buttons`` holds them by what they do."""

    def __init__(self, context: UiContext, view: MinutesView) -> None:
        super().__init__("surface", margins=(0,), spacing=0)
        self._context, self._app = context, context.opened
        self._sheet: MeetingSheet | None = None
        self._shown: object = None
        self._may_record = not self._app.store.is_read_only
        self.course, self._papers = MinutesCourse(context, view), MeetingPapers(context, self)
        self._live = Live(self, context)
        self.buttons: dict[str, QPushButton] = {}
        self._tasks = Panel("surface", margins=(0,), spacing=10)
        holder = Panel("surface", margins=(16, 14, 16, 8), spacing=0)
        holder.add(self._tasks, None)
        self.erratum = button(_("Add an erratum"), icon="edit", on=self.course.add_erratum)
        self.erratum.setEnabled(self._may_record)
        self.add((ScrollColumn(holder), 1), row(self.erratum, margins=(16, 8, 16, 14)))

    def open_meeting(self, sheet: MeetingSheet) -> None:
        """Show what follows from the minutes of a meeting; for the same one, nothing is read again."""
        is_other, self._sheet = self._sheet is None or self._sheet.id != sheet.id, sheet
        if is_other:
            self._shown = None
            clear(self._tasks.content)
            self._live.ask(partial(_read, meeting_id=sheet.id), self._show)

    def _show(self, found: tuple[ApprovalRow, Afterwards | None]) -> None:
        (approval, left), sheet = found, self._sheet
        if found == self._shown or sheet is None:
            return
        focused = next((key for key, each in self.buttons.items() if self._shown and each.hasFocus()), "")
        self._shown, self.buttons = found, {}
        clear(self._tasks.content)
        if left is None:
            return
        self._show_signatures(sheet, approval, left)
        self._tasks.add(line(), label(_("And now"), "sub"))
        self._show_declaration(sheet, left)
        self._show_articles(sheet, left)
        self._show_sending(sheet, left)
        self._show_following(sheet, left)
        self._show_approval(sheet, approval)
        made = list(self.buttons.values())
        for before, after in zip(made, (*made[1:], self.erratum), strict=False):
            QWidget.setTabOrder(before, after)
        if focused:
            self.buttons.get(focused, self.erratum).setFocus()

    def _show_signatures(self, sheet: MeetingSheet, approval: ApprovalRow, left: Afterwards) -> None:
        day = day_month(approval.signed_on, sheet.today) if approval.signed_on else ""
        self._tasks.add(label(pgettext("minutes", "Signed"), "sub"))
        for name, role in left.signers:
            said = _said(name, f"{role.lower()} · {day}")
            plain = name.rpartition("\u00a0")[2]  # without « Mme »
            self._tasks.add(boxed(row(Avatar(plain), (said, 1), Picture("checkcircle", "ok"), spacing=10)))
        for rank, paper in enumerate(approval.papers):
            if paper.kind is SealKind.MINUTES:
                text = _("Fingerprint {fingerprint}…", fingerprint=grouped(paper.fingerprint[:SHORTEST]))
                self._tasks.add(shown := label(text, "small"))
                shown.setToolTip(paper.mark)
            else:
                text = _("Erratum of {date}", date=date_text(paper.signed_on))
                link = self._button(f"erratum {rank}", text, partial(self.course.open_paper, paper), "file", "link")
                self._tasks.add(boxed(row(link, None)))

    def _show_declaration(self, sheet: MeetingSheet, left: Afterwards) -> None:
        is_recent = sheet.today < add_months(sheet.held_on, 12)  # the years before are history
        is_due = left.deadline is not None and left.declared_on is None and is_recent
        if left.deadline is not None or sheet.kind in ASSEMBLIES:
            kind = "primary" if is_due else "secondary"
            ask = partial(ask_pack, self._context, self, sheet)
            buttons = [self._button("pack", _("Prepare the folder"), ask, "folder", kind)]
            tone = "ok" if left.deadline else "neutral"
            if left.deadline is None:
                title, detail = _("Folder for the bank or a funder"), _("nothing to declare to the prefecture")
            elif left.declared_on is not None:
                title, detail = _("Declared to the prefecture"), _("on {date}", date=date_text(left.declared_on))
            else:
                title, is_late = _to_declare(left), left.deadline.rolled < sheet.today
                day = left.deadline.target
                when = full_day_month(day) if day.year == sheet.today.year else date_text(day)
                detail, tone = _("to the prefecture, by {date}", date=when), "warn"
                if is_late:
                    detail = _("to the prefecture: it was due by {date}", date=when)
                    tone = "bad" if is_due else "neutral"
                if self._may_record:
                    declare = partial(self._declare, sheet)
                    buttons.append(self._button("declared", _("It is done"), declare, kind="link"))
            self._task("bank", tone, title, detail, *buttons)

    def _show_sending(self, sheet: MeetingSheet, left: Afterwards) -> None:
        if left.reader_count:
            title = _("Send the minutes to the members") if sheet.kind in ASSEMBLIES else _("Send the minutes")
            detail = ngettext("{count} recipient", "{count} recipients", left.reader_count)
            if left.sent_count:
                detail = _("written to {count} of {total}", count=left.sent_count, total=left.reader_count)
            send = self._link("send", _("Send"), SendingMinutes(sheet.id), "send", "secondary")
            send.setEnabled(self._may_record)
            self._task("send", "ok" if left.sent_count >= left.reader_count else "info", title, detail, send)
        if left.has_votes:
            choose = self._button("extract", _("Choose"), partial(self._papers.ask_extract, sheet), "list")
            self._task("file", "neutral", _("Extract for the bank"), _("one or several resolutions"), choose)

    def _show_articles(self, sheet: MeetingSheet, left: Afterwards) -> None:
        for article in left.articles:
            title = _("Article {number} has changed", number=article) if article else _("The statutes have changed")
            update = self._link(f"article {article}", _("Update"), YourStatutes(article, sheet.id), "edit", "secondary")
            update.setEnabled(self._may_record)
            self._task("settings", "warn", title, _("update the rule?"), update)

    def _show_following(self, sheet: MeetingSheet, left: Afterwards) -> None:
        if left.mandate_count:
            title = ngettext("{count} mandate has begun", "{count} mandates have begun", left.mandate_count)
            see = self._link("mandates", _("See who sits"), Bodies())
            self._task("people", "plum", title, _("the functions of each are said there"), see)
        if count := left.open_decision_count:
            title = ngettext("{count} decision to follow up", "{count} decisions to follow up", count)
            see = self._link("decisions", _("See the decisions"), OneMeeting(sheet.id, MeetingStep.DECISIONS))
            self._task("list", "neutral", title, _("offered to the next agenda until it is done"), see)

    def _show_approval(self, sheet: MeetingSheet, approval: ApprovalRow) -> None:
        later, name = approval.approving, later_name(sheet, approval.approving)
        if approval.seals:
            title = _("No. {number} of the register", number=approval.seals[0].number)
            day = self._context.local(approval.seals[0].sealed_at).date()
            see = self._link("register", _("See the register"), MinutesRegister())
            self._task("lock", "ok", title, _("sealed on {date}", date=date_text(day)), see)
        elif approval.approved_on is not None:
            detail = _("on {date}", date=date_text(approval.approved_on))
            title = _("Approved by {meeting}", meeting=name) if later else pgettext("minutes", "Approved")
            self._task("checkcircle", "ok", title, _("{when}: they are ready to be sealed", when=detail))
        elif approval.asks_approval:
            if later is not None and later.state in ENDINGS:
                detail = _("no vote of {meeting} has approved them", meeting=name)
            elif later is not None and later.position == 1:
                detail = _("first on the agenda of {meeting}", meeting=name)
            elif later is not None and later.position is not None:
                detail = _("item {number} on the agenda of {meeting}", number=later.position, meeting=name)
            elif later is not None:
                detail = _("offered to the agenda of {meeting}", meeting=name)
            else:
                detail = _("will stand first on the agenda of {meeting}", meeting=name)
            note = self._button(
                "approve", _("Record as approved…"), partial(self.course.go, MinutesState.APPROVED), kind="link"
            )
            note.setEnabled(self._may_record)
            self._task("checkcircle", "ok", _("Approval"), detail, note)

    def _task(self, icon: str, tone: str, title: str, detail: str, *buttons: QPushButton) -> None:
        said = _said(title, detail)
        if buttons:
            above = 0 if buttons[0].property("kind") == "link" else 5
            said.addLayout(row(*buttons, None, spacing=4, margins=(0, above, 0, 0)))
        for each in buttons:
            each.setAccessibleDescription(f"{title}, {detail}")
        self._tasks.add(boxed(row((Tile(icon, tone, 32), _TOP), (said, 1), spacing=10)))

    def _button(
        self, key: str, text: str, on: Callable[[], Any], icon: str = "", kind: str = "secondary"
    ) -> QPushButton:
        made = self.buttons[key] = button(text, kind, icon=icon, on=on, compact=True)
        return made

    def _link(self, key: str, text: str, place: Place, icon: str = "", kind: str = "link") -> QPushButton:
        return self._button(key, text, lambda: self._context.go_to(place), icon, kind)

    def _declare(self, sheet: MeetingSheet) -> None:
        command = RecordDeclaration(changed_on=sheet.held_on, declared_on=sheet.today)
        act(self._context, lambda _p: self._app.bodies.record_declaration(command), owner=self)


def _said(title: str, detail: str) -> QVBoxLayout:
    return column(label(title, "medium", wrap=True), label(detail, "small", wrap=True), spacing=0)


def _to_declare(left: Afterwards) -> str:
    count = left.incoming_count
    things = [
        ngettext("the new director", "the {count} new directors", count) if count else "",
        _("the change of officers") if left.has_other_officers and not count else "",
        _("the new statutes") if left.amending else "",
    ]
    return _("Declare {things}", things=enumeration([each for each in things if each] or [_("the dissolution")]))
