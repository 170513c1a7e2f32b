"""Show one debtor beside the list: amounts owed, follow-up and history."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, timedelta
from typing import NamedTuple

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QWidget

from secretariat.application import Application
from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import (
    format_date,
    format_money,
    format_phone,
    format_short_date,
    format_short_day_month,
    join_details,
)
from secretariat.core.roles import Permission
from secretariat.core.routes import BankLinesRoute
from secretariat.core.text_normalization import collapse_spaces
from secretariat.core.tones import Tone
from secretariat.features.dues.rows.debts import DebtRow
from secretariat.features.dues.rows.dues import DueRow
from secretariat.features.dues.rows.payments import PaymentRow
from secretariat.features.dues.rules.due_schedules import sum_overdue
from secretariat.features.dues.rules.reminder_schedule import ReminderHoldReason
from secretariat.features.dues.rules.scale_brackets import format_bracket
from secretariat.features.dues.text.payment_phrases import describe_payment_parts, format_means
from secretariat.features.dues.ui.column_context import DuesColumnContext
from secretariat.features.dues.ui.debt_columns import (
    format_next_letter,
    format_remind_action,
)
from secretariat.features.dues.ui.payment_columns import describe_payment_reversals
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.mail.routes import MailingRoute
from secretariat.features.mail.rows import MessageRow
from secretariat.features.mail.ui.shared.delivery_status_text import format_delivery_status
from secretariat.features.tasks.rows import PartyNoteRow
from secretariat.ui import theme
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.kit.side_panel_form import SIDE_PANEL_WIDTH
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.widgets.basic_controls import (
    Avatar,
    KeyCap,
    ThemedIcon,
    button,
    clear_layout,
    column,
    icon_button,
    label,
    row,
    wrap_layout,
)
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.inspector_panel import Inspector, SidePanelSection
from secretariat.ui.widgets.layout_containers import Panel
from secretariat.ui.widgets.timeline import TimelineItem, TimelineWidget

_MAX_NOTES = 10  # in the tooltip
_MAX_NOTE_LENGTH = 200  # in the tooltip


class _History(NamedTuple):
    payments: Sequence[PaymentRow]
    letters: Sequence[MessageRow]
    notes: Sequence[PartyNoteRow]


class _HistoryLine(NamedTuple):
    day: date
    title: str
    detail: str
    tone: Tone


class DebtorInspector(Inspector):
    """Show one debtor and emit signals for the actions on it."""

    pay_requested = Signal()
    remind_requested = Signal()
    note_requested = Signal()
    more_requested = Signal()
    cancel_requested = Signal()

    def __init__(self, context: UiContext, column_context: DuesColumnContext) -> None:
        super().__init__(SIDE_PANEL_WIDTH, can_enlarge=False)
        self._context = context
        self._column_context = column_context
        self.row_id: int | None = None  # of the row shown

        self._avatar = Avatar(size=40, square=True)
        self.name = ElidedLabel("", "title")
        self._about = ElidedLabel("", "small")
        self.amount = label("", "fig")
        self._since = label("", "small", wrap=True)
        self.pay = button(
            _("Record a payment"), "primary", icon="euro", on=self.pay_requested.emit, needs=Permission.MONEY
        )
        self.remind = button("", icon="send", on=self.remind_requested.emit, needs=Permission.MONEY)
        self.more = icon_button("more", _("Other actions"), on=self.more_requested.emit, kind="secondary")

        top = Panel("surface", margins=(16, 2, 16, 12), spacing=10)
        top.add(
            row(self._avatar, (column(self.name, self._about, spacing=0), 1), spacing=12),
            column(self.amount, self._since, spacing=0),
            row(self.pay, KeyCap("Return"), None, spacing=6),
            row(self.remind, self.more, None, spacing=6),
        )

        self._dues = column(spacing=6)
        self._facts = column(spacing=6)
        self.history = TimelineWidget()
        self.panel.add_section(top, rule=False)
        follow = SidePanelSection(
            _("Follow-up"),
            link=_("Note an exchange"),
            on_link=self.note_requested.emit,
            needs=Permission.MONEY,
            icon="plus",
        )
        for section, content in (
            (SidePanelSection(_("Amounts owed")), self._dues),
            (follow, self._facts),
            (SidePanelSection(_("Payments and letters")), self.history),
        ):
            section.add(content)
            self.panel.add_section(section)
        self.panel.body.add(None)

        self._live = LiveQuery(self, context)

    @property
    def can_record_payments(self) -> bool:
        """Return whether payments may be recorded; a role or a read-only file that forbids it disables the button."""
        return self.pay.isEnabled()

    def show_row(self, debt: DebtRow) -> None:
        """Show a debtor and start loading its history in the background."""
        self._show_summary(debt)
        self._show_dues(debt)
        self._show_follow_up(debt)

        if debt.id != self.row_id:
            self.row_id = debt.id
            self.history.set_items(())
            self._live.set_query(lambda app: _load_history(app, debt.dues[0].party_id), self._show_history)

    def _show_summary(self, debt: DebtRow) -> None:
        code = self._column_context.currency
        self._avatar.set_name(debt.name)
        self.name.setText(debt.name)
        last = debt.dues[-1]
        size = ngettext("{count} employee", "{count} employees", last.headcount) if last.headcount else last.category
        self._about.setText(join_details(_("No. {number}", number=debt.number) if debt.number else "", size))

        self.amount.setText(format_money(debt.owed, code))
        theme.set_prop(self.amount, tone="bad" if debt.late else "")
        self._since.setText(_format_deadline(debt, code))

        self.remind.setText(format_remind_action(debt))
        self.remind.setVisible(bool(debt.late))

    def _show_dues(self, debt: DebtRow) -> None:
        code = self._column_context.currency
        clear_layout(self._dues)
        for due in reversed(debt.dues):
            balance = label(format_money(due.balance, code), "strong")
            if due.is_due:
                head = row(label(due.label, "strong"), label(due.reference, "small"), None, balance)
            else:
                head = row((label(due.label, "strong", wrap=True), 1), balance)
            self._dues.addWidget(
                wrap_layout(column(head, label(_format_due_detail(due, code), "small", wrap=True), spacing=0))
            )

    def _show_follow_up(self, debt: DebtRow) -> None:
        """Show the facts about collecting a debt, then links to use a credit, lift a hold or cancel a due."""
        clear_layout(self._facts)
        for icon, text in _build_follow_up_lines(debt, self._column_context.today):
            picture = ThemedIcon(icon, "warn_fill" if icon == "alert" else "text2")
            self._facts.addWidget(wrap_layout(row(picture, (label(text, wrap=True), 1), spacing=8)))

        party_id = debt.party_id
        if debt.credit and party_id and self.can_record_payments:
            dues = self._context.opened.dues
            use = button(
                _("Use its credit of {amount}", amount=format_money(debt.credit, self._column_context.currency)),
                "link",
                on=lambda: act(self._context, lambda _progress: dues.use_credit(party_id), owner=self),
                needs=Permission.MONEY,
            )
            self._add_link(use)

        if debt.held and debt.held.hold is ReminderHoldReason.AT_BANK:
            self._add_link(button(_("See the bank lines"), "link", on=lambda: self._context.go_to(BankLinesRoute())))
        elif debt.held and debt.held.hold is ReminderHoldReason.UNSENT:
            route = MailingRoute(debt.held.mailing_id)
            self._add_link(button(_("Finish the mailing"), "link", on=lambda: self._context.go_to(route)))

        last = debt.dues[-1]
        if last.is_due and debt.left_on and debt.left_on < last.starts_on and self.can_record_payments:
            text = _("Cancel the dues of {year}…", year=last.label)
            self._add_link(button(text, "link", on=self.cancel_requested.emit, needs=Permission.MONEY))

    def _add_link(self, link: QWidget) -> None:
        self._facts.addWidget(wrap_layout(row(link, None)))

    def _show_history(self, history: _History) -> None:
        notes = [self._describe_note(note) for note in history.notes]
        lines = [*notes, *map(self._describe_payment, history.payments), *map(self._describe_letter, history.letters)]
        lines.sort(key=lambda line: line.day, reverse=True)

        today = self._column_context.today
        self.history.set_items(
            [
                TimelineItem(when=format_short_day_month(day, today), title=title, detail=detail, tone=tone)
                for day, title, detail, tone in lines
            ]
        )
        self.history.setToolTip(
            "\n".join(f"{format_short_date(note.day)} · {note.title[:_MAX_NOTE_LENGTH]}" for note in notes[:_MAX_NOTES])
        )

    def _describe_note(self, note: PartyNoteRow) -> _HistoryLine:
        if note.promised_on:
            caption = _("Promised for {day}", day=format_short_day_month(note.promised_on, self._column_context.today))
        else:
            caption = _("Exchange")
        day = self._context.to_local_time(note.at).date()
        return _HistoryLine(day, note.subject or collapse_spaces(note.text), caption, "warn")

    def _describe_payment(self, payment: PaymentRow) -> _HistoryLine:
        code = self._column_context.currency
        title = f"{format_means(payment.method, payment.means_name)} · {format_money(payment.amount, code)}"
        reversals = describe_payment_reversals(payment, code)
        details = reversals or (payment.number, *describe_payment_parts(payment, code, with_references=True))
        return _HistoryLine(payment.received_on, title, " · ".join(details), "ok" if payment.is_received else "neutral")

    def _describe_letter(self, message: MessageRow) -> _HistoryLine:
        to_local_time = self._context.to_local_time
        day = message.sent_on or to_local_time(message.state_at).date()
        status = format_delivery_status(message, to_local_time, self._column_context.today)
        return _HistoryLine(day, message.title, status, "info")


def _load_history(app: Application, party_id: int) -> _History:
    letters = [message for message in app.outbox.party_messages(party_id) if message.is_about_money]
    return _History(app.dues.payments_for(party_id), letters, app.tasks.notes_of(party_id))


def _format_deadline(debt: DebtRow, code: str) -> str:
    """Say how much of a debt is late and since when or, if nothing is, how much is to be paid by its first due date."""
    if debt.late:
        amount = debt.late
        message = _("late since {day}") if amount == debt.owed else _("{late} of it late since {day}")
    else:
        next_day = debt.since + timedelta(days=1)
        amount = sum((sum_overdue(due.list_payable_parts(), next_day) for due in debt.dues), ZERO) or debt.owed
        message = _("to be paid by {day}") if amount == debt.owed else _("{late} of it to be paid by {day}")
    return message.format(day=format_date(debt.since), late=format_money(amount, code))


def _format_due_detail(due: DueRow, code: str) -> str:
    """Format a due's paid amount or bracket, and its next due date."""
    if due.held:
        return _("Deferred cheques: {amount}", amount=format_money(due.held, code))

    parts = []
    if due.paid:
        parts.append(
            _("{paid} received of {called}", paid=format_money(due.paid, code), called=format_money(due.called, code))
        )
    else:
        if due.bracket:
            parts.append(_("Bracket {bracket}", bracket=format_bracket(due.bracket)))
        if not due.is_due:
            parts.append(due.reference)

    day = format_short_date(due.due_on)
    if due.online and due.online.to_come:
        parts.append(_("pays in instalments through HelloAsso"))
    elif count := len(due.instalments):
        parts.append(ngettext("{count} instalment, by {day}", "{count} instalments, the next by {day}", count, day=day))
    else:
        parts.append(_("due on {due_on}", due_on=day))
    return " · ".join(parts)


def _build_follow_up_lines(debt: DebtRow, today: date) -> list[tuple[str, str]]:
    """Build (icon, text) lines on missed promises, bounces, today's reminder and the contact."""
    facts = []
    promised = max((due.promised_on for due in debt.dues if due.promised_on), default=None)
    if promised is not None and promised < today:
        facts.append(("alert", _("Promised for {day}, and still owed", day=format_short_day_month(promised, today))))
    if debt.refused_on is not None:
        facts.append(("alert", _("Instalment of {day} refused", day=format_short_date(debt.refused_on))))
    if debt.bounced_on is not None:
        facts.append(("alert", _("A payment bounced on {day}", day=format_short_day_month(debt.bounced_on, today))))

    if debt.left_on is not None and not (debt.held and debt.held.hold is ReminderHoldReason.LEFT):
        facts.append(("user", _("No longer a member")))

    if debt.held is not None:
        facts.append(("pause", _("No letter today: {reason}", reason=debt.held.text)))
    elif debt.late:
        if debt.reminded:
            message = _("{letter}: {count} days after the last reminder")
            days = (today - debt.reminded[-1]).days
        else:
            message = _("{letter}: {count} days late")
            days = (today - debt.since).days
        facts.append(("send", message.format(letter=format_next_letter(debt), count=days)))

    if contact := join_details(debt.person, debt.email, format_phone(debt.phone) if debt.phone else ""):
        facts.append(("user", contact))
    return facts
