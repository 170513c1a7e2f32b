"""The words and the columns of dues and payments on screen."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from datetime import date
from decimal import Decimal

from secretariat.base.formats import day_month, money, short_date, short_money
from secretariat.base.i18n import _, pgettext
from secretariat.dues.phrases import METHODS
from secretariat.dues.rows import DueRow, PaymentRow, state_word
from secretariat.dues.rules import ZERO, Ending, Standing
from secretariat.dues.rules.scales import bracket_text
from secretariat.ui.widgets.columns import Column

_TONES: Mapping[Standing, tuple[str, str]] = {
    Standing.UP_TO_DATE: ("ok", "done"),
    Standing.PARTLY: ("warn", "part"),
    Standing.DUE: ("info", "wait"),
    Standing.LATE: ("bad", "act"),
    Standing.EXEMPT: ("neutral", "none"),
    Standing.NOT_CALLED: ("neutral", "none"),
}


def totals(rows: Iterable[DueRow], code: str) -> tuple[str, str, str]:
    """What some dues add up to: called, received, left."""
    called = paid = left = ZERO
    for row in rows:
        called += ZERO if row.is_cancelled else row.called
        paid += row.paid
        left += row.balance
    return (
        _("called {amount}", amount=money(called, code)),
        _("received {amount}", amount=money(paid, code)),
        _("left {amount}", amount=money(left, code)),
    )


def state_tone(row: DueRow) -> str:
    return "neutral" if row.is_cancelled else _TONES[row.standing][0]


def state_sign(row: DueRow) -> str:
    return "none" if row.is_cancelled else _TONES[row.standing][1]


def follow_up(row: DueRow, today: date) -> str:
    """What happened last to a due: « Payée · 12 févr. », « Promesse · 30 juin », « Appel · 4 janv. »."""
    if row.is_cancelled:
        return row.reason
    if row.balance > 0 and row.is_disputed:
        return _("Disputed")
    if row.balance > 0 and row.promised_on is not None:
        return _("Promise · {day}", day=day_month(row.promised_on, today))
    if row.balance > 0 and row.reminded_on is not None and row.reminded_on >= (row.last_paid_on or row.reminded_on):
        return _("Reminder · {day}", day=day_month(row.reminded_on, today))
    if row.last_paid_on is not None:
        return _("Received · {day}", day=day_month(row.last_paid_on, today))
    if row.last_sent_on is None:
        return _("Worked out · {day}", day=day_month(row.called_on, today))
    return _("Call · {day}", day=day_month(row.last_sent_on, today))


def amount_or_nothing(amount: Decimal, currency: str) -> str:
    """The amount, or nothing at all for zero, which tables show as a dash."""
    return short_money(amount, currency) if amount else ""


class Setting:
    """What the columns need to know and learn when the rows are loaded: the currency and the day."""

    def __init__(self) -> None:
        self.currency = "EUR"
        self.today = date.min


def due_columns(setting: Setting) -> tuple[Column, ...]:
    """The dues of a campaign, in the design's order and widths."""

    def amount(value: Decimal) -> str:
        return amount_or_nothing(value, setting.currency)

    def late_tone(row: DueRow) -> str:
        return "bad" if row.standing is Standing.LATE and not row.is_cancelled else "text"

    return (
        Column(
            key="name",
            title=lambda: _("Member"),
            sort=lambda row: row.sort_key,
            kind="strong",
            width=184,
            min_width=150,
            stretch=1,
        ),
        Column(key="number", title=lambda: _("N°"), width=64, kind="muted", is_hidden=True),
        Column(key="reference", title=lambda: _("Reference"), width=128, kind="muted"),
        Column(key="invoice", title=lambda: _("Invoice"), width=128, kind="muted", is_hidden=True),
        Column(key="category", title=lambda: _("Category"), width=120, kind="muted", is_hidden=True),
        Column(
            key="bracket",
            title=lambda: _("Bracket"),
            text=lambda row: bracket_text(row.bracket),
            sort=lambda row: row.headcount,
            width=66,
            kind="muted",
        ),
        Column(
            key="headcount",
            title=lambda: _("Headcount"),
            text=lambda row: "" if row.headcount is None else str(row.headcount),
            value=lambda row: row.headcount,
            width=76,
            kind="number",
            is_hidden=True,
        ),
        Column(
            key="called",
            title=lambda: pgettext("dues", "Called"),
            text=lambda row: short_money(row.called, setting.currency),
            value=lambda row: row.called,
            width=88,
            kind="amount",
        ),
        Column(
            key="paid",
            title=lambda: pgettext("dues", "Received"),
            text=lambda row: amount(row.paid),
            value=lambda row: row.paid,
            width=88,
            kind="amount",
        ),
        Column(
            key="balance",
            title=lambda: pgettext("dues", "Left"),
            text=lambda row: amount(row.balance),
            value=lambda row: row.balance,
            width=88,
            kind="amount",
            tone=late_tone,
        ),
        Column(
            key="due_on",
            title=lambda: _("Due date"),
            text=lambda row: short_date(row.due_on),
            value=lambda row: row.due_on,
            width=94,
            tone=late_tone,
            is_hidden=True,
        ),
        Column(
            key="state",
            title=lambda: pgettext("dues", "State"),
            text=state_word,
            width=98,
            kind="pill",
            tone=state_tone,
            sign=state_sign,
            sort=lambda row: (list(Standing).index(row.standing), row.is_cancelled),
        ),
        Column(
            key="follow_up",
            title=lambda: _("Follow-up"),
            text=lambda row: follow_up(row, setting.today),
            sort=lambda row: row.promised_on or row.last_paid_on or row.called_on,
            width=142,
            kind="muted",
        ),
    )


def payment_face(row: PaymentRow) -> Decimal:
    """What a payment is of, less its refunds."""
    return row.received or row.amount


def payment_columns(setting: Setting) -> tuple[Column, ...]:
    """The payments, the latest first. In a file, what is not received is at zero: the column adds up (DUES-14)."""

    def tone(row: PaymentRow) -> str:
        return "text3" if row.cancelled_on else "text"

    def means(row: PaymentRow) -> str:
        return " · ".join(filter(None, (method.text(row), row.cheque_number or row.reference)))

    method = Column(key="method", title=lambda: pgettext("payment", "Means"), text=lambda row: _(METHODS[row.method]))
    number, name = Column(key="member_number", title=lambda: _("No.")), Column(key="name", title=lambda: _("Member"))
    cheque = Column(key="cheque_number", title=lambda: _("Cheque n°"))
    reference = Column(key="reference", title=lambda: _("Reference"))
    received = Column(key="amount", title=lambda: pgettext("payment", "Amount"), value=lambda row: row.received)
    return (
        Column(
            key="paid_on",
            title=lambda: pgettext("payment", "Date"),
            text=lambda row: short_date(row.paid_on),
            value=lambda row: row.paid_on,
            width=104,
            tone=tone,
            is_brief=True,
        ),
        Column(key="number", title=lambda: _("Receipt n°"), width=122, kind="muted"),
        Column(
            key="name",
            title=lambda: _("Member"),
            sort=lambda row: row.sort_key,
            kind="strong",
            width=180,
            min_width=156,
            stretch=1,
            tone=tone,
            written=(number, name),
        ),
        Column(
            key="method",
            title=lambda: _("Means and reference"),
            text=means,
            tip=means,
            width=170,
            min_width=128,
            stretch=1,
            is_brief=True,
            written=(method, cheque, reference),
        ),
        Column(key="bank", title=lambda: _("Bank"), width=120, kind="muted", is_hidden=True),
        Column(key="slip", title=lambda: _("Slip"), width=120, kind="muted", is_hidden=True),
        Column(
            key="allocated",
            title=lambda: _("Allocated to"),
            text=lambda row: row.allocated_to,
            width=124,
            kind="muted",
            tip=lambda row: row.allocated_to,
            is_brief=True,
        ),
        Column(
            key="amount",
            title=lambda: pgettext("payment", "Amount"),
            text=lambda row: short_money(payment_face(row), setting.currency),
            value=payment_face,
            width=94,
            kind="amount",
            tone=tone,
            is_brief=True,
            written=(received,),
        ),
        Column(
            key="state",
            title=lambda: pgettext("payment", "State"),
            text=payment_state,
            width=124,
            kind="pill",
            tone=lambda row: payment_look(row)[0],
            sign=lambda row: payment_look(row)[1],
        ),
    )


def ending_text(ending: Ending | None) -> str:
    """« Impayé », « Remboursé »; « Annulé » of a mistake."""
    words = {Ending.BOUNCED: pgettext("payment", "Bounced"), Ending.REFUNDED: _("Refunded")}
    return words[ending] if ending else pgettext("payment", "Cancelled")


def _pill(row: PaymentRow) -> tuple[str, str, str]:
    if row.cancelled_on:
        return ending_text(row.ending), "bad" if row.ending is Ending.BOUNCED else "neutral", "none"
    if row.kept_until:
        return pgettext("payment", "Kept"), "info", "wait"
    if row.is_waiting:
        return pgettext("payment", "To be banked"), "info", "wait"
    if not row.is_received:
        return ending_text(Ending.REFUNDED), "neutral", "none"
    if row.credit:
        return pgettext("payment", "Credit"), "warn", "part"
    return pgettext("payment", "Part refunded") if row.refunds else pgettext("payment", "Received"), "ok", "done"


def payment_state(row: PaymentRow) -> str:
    """« Encaissé », « À remettre », « Gardé », « Avoir », « Part rendue », « Impayé », « Remboursé », « Annulé »."""
    return _pill(row)[0]


def payment_look(row: PaymentRow) -> tuple[str, str]:
    """The tone and the sign of its pill."""
    return _pill(row)[1:]


def payment_fate(row: PaymentRow, code: str) -> list[str]:
    """What went back of a payment, sentence by sentence."""
    said = [
        _(
            "{amount} of {whole} refunded on {day}",
            amount=money(each.amount, code),
            whole=money(row.amount, code),
            day=short_date(each.refunded_on),
        )
        for each in row.refunds
    ]
    if row.cancelled_on:
        said.append(_("Cancelled on {day}: {reason}", day=short_date(row.cancelled_on), reason=row.cancel_reason))
    return said
