"""The register of convocations: who was convened, how, at which address, what still waits and what came back (AG-9)."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from datetime import date
from itertools import groupby
from operator import attrgetter
from typing import Any
from zoneinfo import ZoneInfo

from PySide6.QtCore import QPoint
from PySide6.QtWidgets import QWidget

from secretariat.base.dates import Tense
from secretariat.base.errors import Refusal
from secretariat.base.formats import date_text, short_date, time_text
from secretariat.base.i18n import _, ngettext, pgettext
from secretariat.base.text import search_key
from secretariat.directory.places import Convening
from secretariat.mailing.phrases import return_text
from secretariat.mailing.rules import TO_REDO, MessageState
from secretariat.mailing.service.following import NothingToSay
from secretariat.meetings.rows import IssuedRow, MeetingSheet
from secretariat.members.rules import Channel
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.live import Live
from secretariat.ui.mailing.words import CHANNEL_PICTURES
from secretariat.ui.meetings import words
from secretariat.ui.meetings.part import MeetingPart
from secretariat.ui.shown_list import list_of, print_shown
from secretariat.ui.widgets.basics import boxed, button, fill, icon_button, label, named, named_line, row, stacked
from secretariat.ui.widgets.columns import Column
from secretariat.ui.widgets.dates import DateEdit
from secretariat.ui.widgets.fields import SearchField
from secretariat.ui.widgets.panels import EmptyState, Panel, framed
from secretariat.ui.widgets.rows_model import RowsModel
from secretariat.ui.widgets.rows_view import RowsView


def _state(row: IssuedRow) -> tuple[str, str, str]:
    if row.state is MessageState.WITHDRAWN:
        return _("Withdrawn"), "neutral", "none"
    if row.returned_on is not None:
        day = short_date(row.returned_on)
        said = _("Bounced on {date}", date=day) if _is_email(row) else _("Returned on {date}", date=day)
        return said, "bad", "act"
    if row.waits:
        return _("To send"), "warn", "act"
    if row.sent_on is None:
        return _(row.state.label), "bad" if row.state in TO_REDO else "neutral", "act"
    day = short_date(row.sent_on)
    said = _("Corrected one sent on {date}", date=day) if row.is_erratum else _("Sent on {date}", date=day)
    return said, "ok", "done"


def _is_email(row: IssuedRow) -> bool:
    return row.channel is Channel.EMAIL


def _detail(row: IssuedRow) -> str:
    """The address used, and why it came back."""
    return " · ".join(filter(None, (row.address.replace("\n", ", "), return_text(row.return_reason))))


def _when(row: IssuedRow, zone: ZoneInfo) -> str:
    at = row.issued_at.astimezone(zone)
    return _("{day} at {hour}", day=short_date(at.date()), hour=time_text(at.time()))


def _key(row: IssuedRow) -> str:
    return search_key(row.number, row.name, row.address, words.channel_text(row.channel))


def _columns(zone: Callable[[], ZoneInfo]) -> tuple[Column, ...]:
    return (
        Column(key="number", title=lambda: pgettext("column", "No."), width=76, kind="muted"),
        Column(key="name", title=lambda: _("Recipient"), kind="two_lines", width=240, stretch=2, second=_detail),
        Column(
            key="channel",
            title=lambda: _("Channel"),
            width=136,
            kind="icon_text",
            text=lambda row: words.channel_text(row.channel),
            sign=lambda row: CHANNEL_PICTURES[row.channel],
            tone=lambda row: "neutral",
        ),
        Column(
            key="when",
            title=lambda: _("Issued on"),
            text=lambda row: _when(row, zone()),
            width=150,
            sort=lambda row: row.issued_at,
        ),
        Column(
            key="digest",
            title=lambda: _("Document"),
            text=lambda row: row.digest[:12],
            width=116,
            kind="muted",
            tip=lambda row: _("SHA-256 fingerprint of the document sent: {digest}", digest=row.digest),
        ),
        Column(
            key="state",
            title=lambda: _("State"),
            text=lambda row: _state(row)[0],
            kind="pill",
            width=178,
            tone=lambda row: _state(row)[1],
            sign=lambda row: _state(row)[2],
        ),
    )


class RegisterView(MeetingPart):
    """Every convocation that was made; here it is said that they left, and that a letter came back."""

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        self._context, self._app = context, context.opened
        self._sheet: MeetingSheet | None = None
        super().__init__(_("Register of convocations"), parent=parent)
        self._live = Live(self, context)
        self.search = SearchField(_("Member, address…"), widths=(248, 248))
        self.model = RowsModel(_columns(lambda: self._zone), search=_key)
        self.table = RowsView(self.model, row_height=46, name=_("Register of convocations"), several=True)
        nobody = Panel("surface")
        nobody.add(
            None, EmptyState("send", _("No convocation yet"), _("They are entered here when they are issued.")), None
        )
        self._stack = stacked(self.table, nobody)
        card = framed(self._stack)
        self.reason = named_line(_("Reason of the return"), most=280)
        self.mark = button(_("Record as returned"), icon="back", on=self._mark_returned)
        self.correct = button(_("Send a corrected one…"), icon="send", on=self.send_corrected)
        paper = icon_button(
            "printer",
            _("Print the list"),
            key="Ctrl+P",
            kind="secondary",
            on=lambda: print_shown(context, self, list_of(self.table)),
        )
        self.waiting = label("", "medium")
        self.sent_on = named(DateEdit(Tense.PAST, today=self._today), _("Sent on"), width=140)
        self.sent = button("", "primary", icon="send", on=lambda: self._note_sent(self._to_note()))
        self._sending = boxed(row(self.waiting, self.sent_on, self.sent))
        fill(
            self.body,
            row(self.search, None, self._sending),
            (card, 1),
            row(self.reason, self.mark, None, paper, self.correct),
        )
        self.search.serve(self.table)
        self.search.searched.connect(lambda _text: self._say_waiting())
        self.table.selection_count.connect(lambda _count: self._say_waiting())
        self.table.menu_asked.connect(self._menu)

    def open_meeting(self, sheet: MeetingSheet) -> None:
        """Show the register of a meeting; the day of sending is not that of another meeting, nor of another day."""
        if self._sheet is not None and (self._sheet.id, self._sheet.today) != (sheet.id, sheet.today):
            self.sent_on.set_value(sheet.today)
        self._sheet = sheet
        self._live.ask(lambda app: app.meetings.register(sheet.id), self._show)

    def _show(self, rows: Any) -> None:
        sheet = self._sheet
        if sheet is None:
            return
        self._zone = ZoneInfo(sheet.time_zone)
        self.model.replace(rows)
        self._stack.setCurrentIndex(0 if rows else 1)
        valid = len({each.party_id for each in rows if each.state is not MessageState.WITHDRAWN})
        said = ngettext("{count} recipient", "{count} recipients", valid)
        self.header.set_texts(_("Register of convocations"), f"{sheet.title} · {said}")
        self.table.notes = lambda _rows: (_("{title} of {date}", title=sheet.title, date=date_text(sheet.held_on)),)
        if self.sent_on.value() is None:
            self.sent_on.set_value(sheet.today)
        self._say_waiting()

    def _today(self) -> date:
        return self._sheet.today if self._sheet is not None else self._context.today()

    def _to_note(self) -> tuple[IssuedRow, ...]:
        """The convocations whose sending the button notes: several that are chosen, else all shown that wait."""
        chosen = self.table.selected_rows()
        return tuple(each for each in (chosen if len(chosen) > 1 else self.table.shown_rows()) if each.waits)

    def _say_waiting(self) -> None:
        waiting = sum(each.waits for each in self.model.rows)
        count = len(self._to_note())
        self._sending.setVisible(bool(waiting))
        self.waiting.setText(words.to_send_text(waiting))
        self.sent.setText(ngettext("Note {count} as sent", "Note {count} as sent", count))
        self.sent.setEnabled(bool(count))

    def _note_sent(self, rows: Iterable[IssuedRow]) -> None:
        """Say that they left: only now are these members convened."""
        sheet = self._sheet
        if sheet is None:
            return
        try:
            on = self.sent_on.checked_value()
        except Refusal as refusal:
            self._context.notify(str(refusal), kind="refused")
            return
        by_mailing = groupby(sorted(rows, key=attrgetter("mailing_id")), attrgetter("mailing_id"))
        chosen = [(mailing_id, [each.id for each in of_it]) for mailing_id, of_it in by_mailing]

        def work(_progress: object) -> None:
            for mailing_id, ids in chosen:
                self._app.outbox.record_left(mailing_id, on, ids)

        def refused(refusal: Refusal) -> None:
            # Clicked once more before the list was read again: they are noted, and that was said.
            if not isinstance(refusal, NothingToSay):
                self._context.notify(str(refusal), kind="refused")

        act(self._context, work, on_refused=refused, owner=self)

    def _menu(self, place: QPoint, lines: Any) -> None:
        menu = self.table.menu_for(lines)
        waiting = [each for each in lines if each.waits]
        if waiting:
            menu.addAction(_("Note as sent"), lambda: self._note_sent(waiting))
        menu.addAction(_("Record as returned"), self._mark_returned)
        menu.addAction(_("Send a corrected one…"), self.send_corrected)
        menu.popup(place)

    def send_corrected(self) -> None:
        """Convene the members of the chosen lines again; without any, those whose convocation came back."""
        sheet = self._sheet
        if sheet is None:
            return
        rows = self.table.selected_rows() or [each for each in self.model.rows if each.returned_on is not None]
        ids = tuple(row.party_id for row in rows if row.state is not MessageState.WITHDRAWN)
        if not ids:
            self._context.notify(_("Choose at least one line first."), kind="refused")
            return
        self._context.go_to(Convening(sheet.id, is_erratum=True, party_ids=ids))

    def _mark_returned(self) -> None:
        chosen = [each.id for each in self.table.selected_rows()]
        if not chosen:
            self._context.notify(_("Choose at least one line first."), kind="refused")
            return
        reason, outbox = self.reason.text().strip(), self._app.outbox

        def work(_progress: object) -> None:
            for issued_id in chosen:
                outbox.record_return(issued_id, reason)

        act(self._context, work, owner=self)
        self.reason.clear()
