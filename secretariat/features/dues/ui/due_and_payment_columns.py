"""Define the table columns and status texts of dues and payments."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from datetime import date
from decimal import Decimal

from secretariat.core.i18n import _, pgettext
from secretariat.core.locale_formatting import (
    format_money,
    format_short_date,
    format_short_day_month,
    format_short_money,
)
from secretariat.features.dues.rows import DueRow, PaymentRow, format_due_status
from secretariat.features.dues.rules import DuesStatus
from secretariat.features.dues.rules.scale_brackets import format_bracket
from secretariat.features.dues.text import (
    PAYMENT_METHOD_LABELS,
    describe_payment_cancellation,
    describe_payment_parts,
    format_debt_names,
    format_payment_reversal,
)
from secretariat.features.finance.rules import ZERO, PaymentReversal
from secretariat.ui.widgets.table_column import TableColumn

_TONES: Mapping[DuesStatus, tuple[str, str]] = {
    DuesStatus.UP_TO_DATE: ("ok", "done"),
    DuesStatus.PARTLY: ("warn", "part"),
    DuesStatus.DUE: ("info", "wait"),
    DuesStatus.LATE: ("bad", "act"),
    DuesStatus.EXEMPT: ("neutral", "none"),
    DuesStatus.NOT_CALLED: ("neutral", "none"),
}


def format_due_totals(rows: Iterable[DueRow], currency_code: str) -> tuple[str, str, str]:
    """Format the called, received and remaining totals of some dues."""
    called = paid = left = ZERO
    for row in rows:
        called += ZERO if row.is_cancelled else row.called
        paid += row.paid
        left += row.balance
    return (
        _("requested {amount}", amount=format_money(called, currency_code)),
        _("received {amount}", amount=format_money(paid, currency_code)),
        _("left {amount}", amount=format_money(left, currency_code)),
    )


def get_due_tone(row: DueRow) -> str:
    """Return the colour tone of a due's status badge."""
    return "neutral" if row.is_cancelled else _TONES[row.standing][0]


def get_due_sign(row: DueRow) -> str:
    """Return the symbol name of a due's status badge."""
    return "none" if row.is_cancelled else _TONES[row.standing][1]


def format_due_follow_up(row: DueRow, today: date) -> str:
    """Format the latest event of a due, such as « Promesse · 30 juin » or « Appel · 4 janv. »."""
    if row.is_cancelled:
        return row.reason
    if row.balance > 0 and row.is_disputed:
        return _("Disputed")
    if row.balance > 0 and row.promised_on is not None:
        return _("Promise · {day}", day=format_short_day_month(row.promised_on, today))
    if row.balance > 0 and row.reminded_on is not None and row.reminded_on >= (row.last_paid_on or row.reminded_on):
        return _("Reminder · {day}", day=format_short_day_month(row.reminded_on, today))
    if row.last_paid_on is not None:
        return _("Received · {day}", day=format_short_day_month(row.last_paid_on, today))
    if row.last_sent_on is None:
        return _("Calculated · {day}", day=format_short_day_month(row.called_on, today))
    return _("Request · {day}", day=format_short_day_month(row.last_sent_on, today))


def format_nonzero_amount(amount: Decimal, currency: str) -> str:
    """Format an amount; zero gives an empty string, which tables show as a dash."""
    return format_short_money(amount, currency) if amount else ""


class DuesColumnContext:
    """Hold the currency and current date that columns use; set when the rows are loaded."""

    def __init__(self) -> None:
        self.currency = "EUR"
        self.today = date.min


def build_due_columns(context: DuesColumnContext, *, has_invoices: bool) -> tuple[TableColumn, ...]:
    """Build the columns of the table of a campaign's dues."""

    def format_amount(value: Decimal) -> str:
        return format_nonzero_amount(value, context.currency)

    def late_tone(row: DueRow) -> str:
        return "bad" if row.standing is DuesStatus.LATE and not row.is_cancelled else "text"

    invoice = TableColumn(key="invoice", title=lambda: _("Invoice"), width=128, kind="muted", is_hidden=True)
    return (
        TableColumn(
            key="name",
            title=lambda: _("Member"),
            sort=lambda row: row.sort_key,
            kind="strong",
            width=184,
            min_width=150,
            stretch=1,
        ),
        TableColumn(key="number", title=lambda: _("N°"), width=64, kind="muted", is_hidden=True),
        TableColumn(key="reference", title=lambda: _("Reference"), width=128, kind="muted"),
        *([invoice] if has_invoices else []),
        TableColumn(key="category", title=lambda: _("Category"), width=120, kind="muted", is_hidden=True),
        TableColumn(
            key="bracket",
            title=lambda: _("Bracket"),
            text=lambda row: format_bracket(row.bracket),
            sort=lambda row: row.headcount,
            width=66,
            kind="muted",
        ),
        TableColumn(
            key="headcount",
            title=lambda: _("Headcount"),
            text=lambda row: "" if row.headcount is None else str(row.headcount),
            value=lambda row: row.headcount,
            width=76,
            kind="number",
            is_hidden=True,
        ),
        TableColumn(
            key="called",
            title=lambda: pgettext("dues", "Requested"),
            text=lambda row: format_short_money(row.called, context.currency),
            value=lambda row: row.called,
            width=88,
            kind="amount",
        ),
        TableColumn(
            key="paid",
            title=lambda: pgettext("dues", "Received"),
            text=lambda row: format_amount(row.paid),
            value=lambda row: row.paid,
            width=88,
            kind="amount",
        ),
        TableColumn(
            key="balance",
            title=lambda: pgettext("dues", "Left"),
            text=lambda row: format_amount(row.balance),
            value=lambda row: row.balance,
            width=88,
            kind="amount",
            tone=late_tone,
        ),
        TableColumn(
            key="due_on",
            title=lambda: _("Due date"),
            text=lambda row: format_short_date(row.due_on),
            value=lambda row: row.due_on,
            width=94,
            tone=late_tone,
            is_hidden=True,
        ),
        TableColumn(
            key="state",
            title=lambda: pgettext("dues", "State"),
            text=format_due_status,
            width=98,
            kind="pill",
            tone=get_due_tone,
            sign=get_due_sign,
            sort=lambda row: (list(DuesStatus).index(row.standing), row.is_cancelled),
        ),
        TableColumn(
            key="follow_up",
            title=lambda: _("Follow-up"),
            text=lambda row: format_due_follow_up(row, context.today),
            sort=lambda row: row.promised_on or row.last_paid_on or row.called_on,
            width=142,
            kind="muted",
        ),
    )


def get_displayed_amount(row: PaymentRow) -> Decimal:
    """Return a payment's amount net of refunds, or its face value if nothing counts as received."""
    return row.received or row.amount


def build_payment_columns(context: DuesColumnContext) -> tuple[TableColumn, ...]:
    """Build the columns of the payments table.

    In exports, amounts not received are zero so that the column adds up (DUES-14).
    """

    def tone(row: PaymentRow) -> str:
        return "text3" if row.cancelled_on else "text"

    def format_method(row: PaymentRow) -> str:
        return " · ".join(filter(None, (method.text(row), row.cheque_number or row.reference)))

    def format_parts(row: PaymentRow) -> str:
        return ", ".join(describe_payment_parts(row, context.currency, with_references=True))

    allocated = TableColumn(key="allocated", title=lambda: _("Allocated to"), text=format_parts)
    method = TableColumn(
        key="method", title=lambda: pgettext("payment", "Means"), text=lambda row: _(PAYMENT_METHOD_LABELS[row.method])
    )
    number, name = (
        TableColumn(key="member_number", title=lambda: _("No.")),
        TableColumn(key="name", title=lambda: _("Member")),
    )
    cheque = TableColumn(key="cheque_number", title=lambda: _("Cheque n°"))
    reference = TableColumn(key="reference", title=lambda: _("Reference"))
    received = TableColumn(key="amount", title=lambda: pgettext("payment", "Amount"), value=lambda row: row.received)
    return (
        TableColumn(
            key="paid_on",
            title=lambda: pgettext("payment", "Date"),
            text=lambda row: format_short_date(row.paid_on),
            value=lambda row: row.paid_on,
            width=104,
            tone=tone,
            is_brief=True,
        ),
        TableColumn(key="number", title=lambda: _("Receipt n°"), width=122, kind="muted"),
        TableColumn(
            key="name",
            title=lambda: _("Paid by"),
            sort=lambda row: row.sort_key,
            kind="strong",
            width=180,
            min_width=156,
            stretch=1,
            tone=tone,
            written=(number, name),
        ),
        TableColumn(
            key="method",
            title=lambda: _("Method and reference"),
            text=format_method,
            tip=format_method,
            width=170,
            min_width=128,
            stretch=1,
            is_brief=True,
            written=(method, cheque, reference),
        ),
        TableColumn(key="bank", title=lambda: _("Bank"), width=120, kind="muted", is_hidden=True),
        TableColumn(
            key="slip",
            text=lambda row: row.deposit_slip,
            title=lambda: _("Slip"),
            width=120,
            kind="muted",
            is_hidden=True,
        ),
        TableColumn(
            key="allocated",
            title=lambda: _("Allocated to"),
            text=lambda row: format_debt_names((part.label, part.is_due) for part in row.parts),
            width=200,
            min_width=124,
            stretch=2,
            kind="muted",
            tip=allocated.text,
            written=(allocated,),
            is_brief=True,
        ),
        TableColumn(
            key="amount",
            title=lambda: pgettext("payment", "Amount"),
            text=lambda row: format_short_money(get_displayed_amount(row), context.currency),
            value=get_displayed_amount,
            width=94,
            kind="amount",
            tone=tone,
            is_brief=True,
            written=(received,),
        ),
        TableColumn(
            key="state",
            title=lambda: pgettext("payment", "State"),
            text=format_payment_status,
            width=124,
            kind="pill",
            tone=lambda row: get_payment_status_style(row)[0],
            sign=lambda row: get_payment_status_style(row)[1],
        ),
    )


def _get_status_pill(row: PaymentRow) -> tuple[str, str, str]:
    if row.cancelled_on:
        return (
            format_payment_reversal(row.ending),
            "bad" if row.ending is PaymentReversal.BOUNCED else "neutral",
            "none",
        )
    if row.kept_until:
        return pgettext("payment", "Deferred"), "info", "wait"
    if row.is_waiting:
        return pgettext("payment", "To be banked"), "info", "wait"
    if not row.is_received:
        return format_payment_reversal(PaymentReversal.REFUNDED), "neutral", "none"
    if row.credit:
        return pgettext("payment", "Credit"), "warn", "part"
    return pgettext("payment", "Partly refunded") if row.refunds else pgettext("payment", "Received"), "ok", "done"


def format_payment_status(row: PaymentRow) -> str:
    """Return the status label of a payment, such as « Encaissé », « À remettre » or « Impayé »."""
    return _get_status_pill(row)[0]


def get_payment_status_style(row: PaymentRow) -> tuple[str, str]:
    """Return the (tone, symbol) of a payment's status badge."""
    return _get_status_pill(row)[1:]


def describe_payment_reversals(row: PaymentRow, currency_code: str) -> list[str]:
    """Return one sentence for each refund of a payment and for its cancellation."""
    sentences = [
        _(
            "{amount} of {whole} refunded on {day}",
            amount=format_money(refund.amount, currency_code),
            whole=format_money(row.amount, currency_code),
            day=format_short_date(refund.refunded_on),
        )
        for refund in row.refunds
    ]
    if row.cancelled_on:
        sentences.append(describe_payment_cancellation(row))
    return sentences
