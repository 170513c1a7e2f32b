"""Show one debtor beside the list: unpaid dues, next step, and history of payments and letters."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, timedelta

from PySide6.QtCore import Signal

from secretariat.application import Application
from secretariat.core.i18n import N_, _, ngettext, pgettext
from secretariat.core.locale_formatting import (
    format_date,
    format_money,
    format_phone,
    format_short_date,
    format_short_day_month,
)
from secretariat.core.routes import BankLinesRoute, MailRoute
from secretariat.core.text_normalization import collapse_spaces
from secretariat.features.dues.rows import DueRow, PaymentRow
from secretariat.features.dues.rows.debt_collection import DebtRow
from secretariat.features.dues.rules import ZERO
from secretariat.features.dues.rules.instalments import compute_overdue_amount
from secretariat.features.dues.rules.reminder_schedule import ReminderHoldReason, ReminderLevel
from secretariat.features.dues.rules.scale_brackets import format_bracket
from secretariat.features.dues.text import PAYMENT_METHOD_LABELS
from secretariat.features.dues.ui.debt_columns import format_reminder_level
from secretariat.features.dues.ui.due_and_payment_columns import DuesColumnContext, describe_payment_reversals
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
from secretariat.ui.widgets.layout_containers import Inspector, Panel, SidePanelSection
from secretariat.ui.widgets.stepper_and_timeline import TimelineItem, TimelineWidget

_MAX_NOTES, _MAX_NOTE_LENGTH = 10, 200  # in the tooltip
_History = tuple[Sequence[PaymentRow], Sequence[MessageRow], Sequence[PartyNoteRow]]
_HOLD_LINKS = {
    ReminderHoldReason.AT_BANK: (N_("See the lines of the bank"), BankLinesRoute()),
    ReminderHoldReason.UNSENT: (N_("Finish the mailing"), MailRoute()),
}
"""Link text and route of the screen that resolves each reminder hold."""


class DebtorInspector(Inspector):
    """Show one debtor and emit signals for the actions on it."""

    pay_requested = Signal()
    remind_requested = Signal()
    note_requested = Signal()
    more_requested = Signal()
    cancel_requested = Signal()

    def __init__(self, context: UiContext, column_context: DuesColumnContext) -> None:
        super().__init__(SIDE_PANEL_WIDTH, can_enlarge=False)
        self._context, self._column_context, self.party_id = context, column_context, 0
        self._avatar = Avatar(size=40, square=True)
        self.name, self._about = ElidedLabel("", "title"), ElidedLabel("", "small")
        self.amount, self._since = label("", "fig"), label("", "small", wrap=True)
        self.pay = button(_("Collect"), "primary", icon="euro", on=self.pay_requested.emit)
        self.remind = button("", icon="send", on=self.remind_requested.emit)
        self.more = icon_button("more", _("Other actions"), on=self.more_requested.emit, kind="secondary")
        top = Panel("surface", margins=(16, 2, 16, 12), spacing=10)
        top.add(
            row(self._avatar, (column(self.name, self._about, spacing=0), 1), spacing=12),
            column(self.amount, self._since, spacing=0),
            row(self.pay, KeyCap("Return"), None, self.remind, self.more, spacing=6),
        )
        self._dues, self._facts, self.history = column(spacing=6), column(spacing=6), TimelineWidget()
        self.panel.add_section(top, rule=False)
        link = "" if context.opened.store.is_read_only else _("Note an exchange")
        follow = SidePanelSection(_("Follow-up"), link=link, on_link=self.note_requested.emit, icon="plus")
        for section, content in (
            (SidePanelSection(_("Dues owed")), self._dues),
            (follow, self._facts),
            (SidePanelSection(_("Payments and letters")), self.history),
        ):
            section.add(content)
            self.panel.add_section(section)
        self.panel.body.add(None)
        self._live = LiveQuery(self, context)

    def show_row(self, debt: DebtRow) -> None:
        """Show a debtor and start loading its history in the background."""
        code = self._column_context.currency
        self._avatar.set_name(debt.name)
        self.name.setText(debt.name)
        last = debt.dues[-1]
        size = ngettext("{count} employee", "{count} employees", last.headcount) if last.headcount else last.category
        self._about.setText(" · ".join((_("No. {number}", number=debt.number), size)))
        self.amount.setText(format_money(debt.owed, code))
        theme.set_prop(self.amount, tone="bad" if debt.late else "")
        message = _("late since {day}") if debt.late == debt.owed else _("{late} of it late since {day}")
        after = debt.since + timedelta(days=1)
        first = debt.late or sum(
            (compute_overdue_amount(due.instalments, due.balance, due.due_on, after) for due in debt.dues), ZERO
        )
        if not debt.late:
            message = _("to be paid by {day}") if first == debt.owed else _("{late} of it to be paid by {day}")
        self._since.setText(message.format(day=format_date(debt.since), late=format_money(first, code)))
        self.remind.setText(_("Give notice") if debt.level is ReminderLevel.NOTICE else pgettext("dues", "Remind"))
        self.remind.setVisible(bool(debt.late))
        clear_layout(self._dues)
        for due in reversed(debt.dues):
            head = row(
                label(due.label, "strong"),
                label(due.reference, "small"),
                None,
                label(format_money(due.balance, code), "strong"),
            )
            self._dues.addWidget(
                wrap_layout(column(head, label(_format_due_detail(due, code), "small", wrap=True), spacing=0))
            )
        clear_layout(self._facts)
        for icon, text in _build_follow_up_lines(debt, self._column_context.today):
            picture = ThemedIcon(icon, "warn_fill" if icon == "alert" else "text2")
            self._facts.addWidget(wrap_layout(row(picture, (label(text, wrap=True), 1), spacing=8)))
        if debt.credit and self.pay.isEnabled():
            dues, message = (
                self._context.opened.dues,
                _("Use its credit of {amount}", amount=format_money(debt.credit, code)),
            )
            use = button(
                message, "link", on=lambda: act(self._context, lambda _p: dues.use_credit(debt.id), owner=self)
            )
            self._facts.addWidget(wrap_layout(row(use, None)))
        if debt.held is not None and debt.held.hold in _HOLD_LINKS:
            message, route = _HOLD_LINKS[debt.held.hold]
            see = button(_(message), "link", on=lambda: self._context.go_to(route))
            self._facts.addWidget(wrap_layout(row(see, None)))
        left_on = debt.held.day if debt.held is not None and debt.held.hold is ReminderHoldReason.LEFT else None
        if left_on is not None and left_on < last.starts_on and self.pay.isEnabled():
            drop = button(_("Cancel the dues of {year}…", year=last.label), "link", on=self.cancel_requested.emit)
            self._facts.addWidget(wrap_layout(row(drop, None)))
        if debt.id != self.party_id:
            self.party_id = debt.id
            self.history.set_items(())
            self._live.set_query(lambda app: _load_history(app, debt.id), self._show_history)

    def _show_history(self, history: _History) -> None:
        today, code, local = self._column_context.today, self._column_context.currency, self._context.to_local_time
        lines = [
            (
                local(note.at).date(),
                note.subject or collapse_spaces(note.text),
                _("Promised for {day}", day=format_short_day_month(note.promised_on, today))
                if note.promised_on
                else _("Exchange"),
                "warn",
            )
            for note in history[2]
        ]
        lines += [
            (
                payment.paid_on,
                f"{_(PAYMENT_METHOD_LABELS[payment.method])} · {format_money(payment.amount, code)}",
                " · ".join(
                    describe_payment_reversals(payment, code) or filter(None, (payment.number, payment.allocated_to))
                ),
                "ok" if payment.is_received else "neutral",
            )
            for payment in history[0]
        ]
        lines += [
            (
                message.sent_on or local(message.state_at).date(),
                message.title,
                format_delivery_status(message, local, today),
                "info",
            )
            for message in history[1]
        ]
        self.history.set_items(
            [
                TimelineItem(when=format_short_day_month(day, today), title=title, detail=detail, tone=tone)
                for day, title, detail, tone in sorted(lines, key=lambda line: line[0], reverse=True)
            ]
        )
        notes = lines[: min(len(history[2]), _MAX_NOTES)]
        self.history.setToolTip(
            "\n".join(f"{format_short_date(day)} · {text[:_MAX_NOTE_LENGTH]}" for day, text, *_rest in notes)
        )


def _load_history(app: Application, party_id: int) -> _History:
    letters = [message for message in app.outbox.party_messages(party_id) if message.is_about_money]
    return app.dues.payments_for(party_id), letters, app.notes.notes_of(party_id)


def _format_due_detail(due: DueRow, code: str) -> str:
    """Format a due's paid amount or bracket, and its next due date."""
    day, count = format_short_date(due.due_on), len(due.instalments)
    paid_text = [
        _("{paid} received of {called}", paid=format_money(due.paid, code), called=format_money(due.called, code))
    ]
    parts = ngettext("{count} instalment, by {day}", "{count} instalments, the next by {day}", count, day=day)
    bracket = [_("Bracket {bracket}", bracket=format_bracket(due.bracket))] if due.bracket else []
    return " · ".join((*(paid_text if due.paid else bracket), parts if count else _("due on {due_on}", due_on=day)))


def _build_follow_up_lines(debt: DebtRow, today: date) -> list[tuple[str, str]]:
    """Build (icon, text) lines on missed promises, bounces, today's reminder and the contact."""
    facts = []
    promised = max((due.promised_on for due in debt.dues if due.promised_on), default=None)
    if promised is not None and promised < today:
        facts.append(("alert", _("Promised for {day}, and still owed", day=format_short_day_month(promised, today))))
    if debt.bounced_on is not None:
        facts.append(
            ("alert", _("A payment came back unpaid on {day}", day=format_short_day_month(debt.bounced_on, today)))
        )
    if debt.held is not None:
        facts.append(("pause", _("No letter today: {reason}", reason=debt.held.text)))
    elif debt.late:
        days = (today - (debt.reminded[-1] if debt.reminded else debt.since)).days
        message = _("{letter}: {count} days after the last reminder")
        message = message if debt.reminded else _("{letter}: {count} days late")
        facts.append(("send", message.format(letter=format_reminder_level(debt.level), count=days)))
    if contact := " · ".join(filter(None, (debt.person, debt.email, debt.phone and format_phone(debt.phone)))):
        facts.append(("user", contact))
    return facts
