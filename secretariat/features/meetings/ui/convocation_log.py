"""Show the log of convocations: recipient, channel, address, and whether sent, pending or returned (AG-9)."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from datetime import date
from itertools import groupby
from operator import attrgetter
from typing import Any
from zoneinfo import ZoneInfo

from PySide6.QtCore import QPoint
from PySide6.QtWidgets import QWidget

from secretariat.core.date_parsing_and_holidays import DateTense
from secretariat.core.errors import UserError
from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_date, format_short_date, format_time
from secretariat.core.roles import Permission
from secretariat.core.text_normalization import search_key
from secretariat.features.mail.rules import NEEDS_REVIEW_STATES, MessageState
from secretariat.features.mail.service.delivery_status_and_resend import MessageStateError
from secretariat.features.mail.text import format_return_reason
from secretariat.features.mail.ui.shared.delivery_status_text import CHANNEL_ICONS
from secretariat.features.meetings.routes import SendConvocationRoute
from secretariat.features.meetings.rows import ConvocationLogRow, MeetingDetail
from secretariat.features.meetings.ui import labels_and_status_pills
from secretariat.features.members.rules import Channel
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.kit.subview_frame import MeetingSubview
from secretariat.ui.list_export import build_exportable_list, preview_list_print
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.permissions import needs, restrict
from secretariat.ui.widgets.basic_controls import (
    button,
    fill_layout,
    icon_button,
    label,
    make_placeholder_edit,
    make_stack,
    row,
    with_accessible_name,
    wrap_layout,
)
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.labelled_search_combo_fields import SearchField
from secretariat.ui.widgets.layout_containers import EmptyState, Panel, wrap_in_card
from secretariat.ui.widgets.table_column import TableColumn
from secretariat.ui.widgets.table_model import RowTableModel
from secretariat.ui.widgets.table_view import RowTableView


def _get_state_style(row: ConvocationLogRow) -> tuple[str, str, str]:
    if row.state is MessageState.WITHDRAWN:
        return _("Withdrawn"), "neutral", "none"
    if row.returned_on is not None:
        day = format_short_date(row.returned_on)
        text = _("Bounced on {date}", date=day) if _is_email(row) else _("Returned on {date}", date=day)
        return text, "bad", "act"
    if row.awaits_manual_sending:
        return _("To send"), "warn", "act"
    if row.sent_on is None:
        return _(row.state.label), "bad" if row.state in NEEDS_REVIEW_STATES else "neutral", "act"
    day = format_short_date(row.sent_on)
    text = _("Correction sent on {date}", date=day) if row.is_erratum else _("Sent on {date}", date=day)
    return text, "ok", "done"


def _is_email(row: ConvocationLogRow) -> bool:
    return row.channel is Channel.EMAIL


def _format_address_line(row: ConvocationLogRow) -> str:
    """Format the address used and, if the convocation was returned, the reason."""
    return " · ".join(filter(None, (row.address.replace("\n", ", "), format_return_reason(row.return_reason))))


def _format_issue_time(row: ConvocationLogRow, zone: ZoneInfo) -> str:
    issued_at = row.issued_at.astimezone(zone)
    return _("{day} at {hour}", day=format_short_date(issued_at.date()), hour=format_time(issued_at.time()))


def _build_search_key(row: ConvocationLogRow) -> str:
    return search_key(row.number, row.name, row.address, labels_and_status_pills.format_channel(row.channel))


def _build_columns(zone: Callable[[], ZoneInfo]) -> tuple[TableColumn, ...]:
    return (
        TableColumn(key="number", title=lambda: pgettext("column", "No."), width=76, kind="muted"),
        TableColumn(
            key="name",
            title=lambda: _("Recipient"),
            kind="two_lines",
            width=240,
            stretch=2,
            second=_format_address_line,
        ),
        TableColumn(
            key="channel",
            title=lambda: _("Channel"),
            width=136,
            kind="icon_text",
            text=lambda row: labels_and_status_pills.format_channel(row.channel),
            sign=lambda row: CHANNEL_ICONS[row.channel],
            tone=lambda row: "neutral",
        ),
        TableColumn(
            key="when",
            title=lambda: _("Issued on"),
            text=lambda row: _format_issue_time(row, zone()),
            width=150,
            sort=lambda row: row.issued_at,
        ),
        TableColumn(
            key="digest",
            title=lambda: _("Document"),
            text=lambda row: row.digest[:12],
            width=116,
            kind="muted",
            tip=lambda row: _("Verification code (SHA-256) of the document sent: {digest}", digest=row.digest),
        ),
        TableColumn(
            key="state",
            title=lambda: _("State"),
            text=lambda row: _get_state_style(row)[0],
            kind="pill",
            width=178,
            tone=lambda row: _get_state_style(row)[1],
            sign=lambda row: _get_state_style(row)[2],
        ),
    )


class ConvocationLogView(MeetingSubview):
    """List the issued convocations, and let the user record them as sent or returned."""

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        self._context, self._app = context, context.opened
        self._detail: MeetingDetail | None = None
        super().__init__(_("Register of convocations"), parent=parent)
        self._live = LiveQuery(self, context)
        self.search = SearchField(_("Member, address…"), widths=(248, 248))
        self.model = RowTableModel(_build_columns(lambda: self._zone), search=_build_search_key)
        self.table = RowTableView(self.model, row_height=46, name=_("Register of convocations"), several=True)
        empty_panel = Panel("surface")
        empty_panel.add(
            None,
            EmptyState("send", _("No convocation yet"), _("Convocations will appear here once you create them.")),
            None,
        )
        self._stack = make_stack(self.table, empty_panel)
        card = wrap_in_card(self._stack)
        self.reason = make_placeholder_edit(_("Reason for return"), max_width=280)
        restrict(Permission.SECRETARIAT, self.reason)
        self.mark = button(_("Record as returned"), icon="back", on=self._mark_returned)
        self.correct = button(_("Send a correction…"), icon="send", on=self.send_corrected)
        print_button = icon_button(
            "printer",
            _("Print the list"),
            key="Ctrl+P",
            kind="secondary",
            on=lambda: preview_list_print(context, self, build_exportable_list(self.table)),
        )
        self.waiting = label("", "medium")
        self.sent_on = with_accessible_name(DateEdit(DateTense.PAST, today=self._today), _("Sent on"), width=140)
        self.sent = button(
            "",
            "primary",
            icon="send",
            on=lambda: self._mark_sent(self._find_rows_to_mark_sent()),
            needs=Permission.SECRETARIAT,
        )
        self._sending = wrap_layout(row(self.waiting, self.sent_on, self.sent))
        fill_layout(
            self.body,
            row(self.search, None, self._sending),
            (card, 1),
            row(self.reason, self.mark, None, print_button, self.correct),
        )
        self.search.connect_table(self.table)
        self.search.searched.connect(lambda _text: self._update_pending_count())
        self.table.selection_count.connect(lambda _count: self._update_pending_count())
        self.table.menu_requested.connect(self._show_context_menu)

    def open_meeting(self, detail: MeetingDetail) -> None:
        """Show the convocations of a meeting. The sending date is reset when the meeting or today's date changes."""
        if self._detail is not None and (self._detail.id, self._detail.today) != (detail.id, detail.today):
            self.sent_on.set_value(detail.today)
        self._detail = detail
        self._live.set_query(lambda app: app.meetings.convocation_log(detail.id), self._show)

    def _show(self, rows: Any) -> None:
        detail = self._detail
        if detail is None:
            return
        self._zone = ZoneInfo(detail.time_zone)
        self.model.replace(rows)
        self._stack.setCurrentIndex(0 if rows else 1)
        valid = len({convocation.party_id for convocation in rows if convocation.state is not MessageState.WITHDRAWN})
        text = ngettext("{count} recipient", "{count} recipients", valid)
        self.header.set_texts(_("Register of convocations"), f"{detail.title} · {text}")
        self.table.notes = lambda _rows: (_("{title} of {date}", title=detail.title, date=format_date(detail.held_on)),)
        if self.sent_on.value() is None:
            self.sent_on.set_value(detail.today)
        self._update_pending_count()

    def _today(self) -> date:
        return self._detail.today if self._detail is not None else self._context.today()

    def _find_rows_to_mark_sent(self) -> tuple[ConvocationLogRow, ...]:
        """Return the pending convocations among the selected rows if there are several, else among all visible rows."""
        chosen = self.table.selected_rows()
        return tuple(
            convocation
            for convocation in (chosen if len(chosen) > 1 else self.table.shown_rows())
            if convocation.awaits_manual_sending
        )

    def _update_pending_count(self) -> None:
        waiting = sum(convocation.awaits_manual_sending for convocation in self.model.rows)
        count = len(self._find_rows_to_mark_sent())
        self._sending.setVisible(bool(waiting))
        self.waiting.setText(labels_and_status_pills.format_to_send_count(waiting))
        self.sent.setText(ngettext("Mark {count} as sent", "Mark {count} as sent", count))
        self.sent.setEnabled(bool(count))

    @needs(Permission.SECRETARIAT)
    def _mark_sent(self, rows: Iterable[ConvocationLogRow]) -> None:
        """Record convocations as sent. Their recipients count as convened only from then on."""
        detail = self._detail
        if detail is None:
            return
        try:
            on = self.sent_on.checked_value()
        except UserError as error:
            self._context.notify(str(error), kind="refused")
            return
        by_mailing = groupby(sorted(rows, key=attrgetter("mailing_id")), attrgetter("mailing_id"))
        chosen = [(mailing_id, [convocation.id for convocation in group]) for mailing_id, group in by_mailing]

        def work(_progress: object) -> None:
            for mailing_id, ids in chosen:
                self._app.outbox.mark_sent(mailing_id, on, ids)

        def on_error(error: UserError) -> None:
            # Ignore a second click before the list reloads: the first one was already recorded and reported.
            if not isinstance(error, MessageStateError):
                self._context.notify(str(error), kind="refused")

        act(self._context, work, on_refused=on_error, owner=self)

    def _show_context_menu(self, position: QPoint, lines: Any) -> None:
        menu = self.table.create_context_menu(lines)
        waiting = [convocation for convocation in lines if convocation.awaits_manual_sending]
        if waiting:
            menu.addAction(_("Mark as sent"), lambda: self._mark_sent(waiting), needs=Permission.SECRETARIAT)
        menu.addAction(_("Record as returned"), self._mark_returned)
        menu.addAction(_("Send a correction…"), self.send_corrected)
        menu.popup(position)

    @needs(Permission.SECRETARIAT)
    def send_corrected(self) -> None:
        """Compose a corrected convocation for the selected rows or, without a selection, for the returned ones."""
        detail = self._detail
        if detail is None:
            return
        rows = self.table.selected_rows() or [
            convocation for convocation in self.model.rows if convocation.returned_on is not None
        ]
        ids = tuple(row.party_id for row in rows if row.state is not MessageState.WITHDRAWN)
        if not ids:
            self._context.notify(_("Select at least one row first."), kind="refused")
            return
        self._context.go_to(SendConvocationRoute(detail.id, is_erratum=True, party_ids=ids))

    @needs(Permission.SECRETARIAT)
    def _mark_returned(self) -> None:
        chosen = [convocation.id for convocation in self.table.selected_rows()]
        if not chosen:
            self._context.notify(_("Select at least one row first."), kind="refused")
            return
        reason, outbox = self.reason.text().strip(), self._app.outbox

        def work(_progress: object) -> None:
            for issued_id in chosen:
                outbox.record_return(issued_id, reason)

        act(self._context, work, owner=self)
        self.reason.clear()
