"""Define the columns and texts of the payment batch table."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from itertools import accumulate

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_list, format_money, format_short_day_month, format_short_money
from secretariat.features.dues.rows.deposit_slips_and_batches import PaymentBatchLine
from secretariat.features.dues.rules import ZERO
from secretariat.features.dues.rules.expected_payment_and_batch_total import ControlTotalStatus, compare_control_total
from secretariat.features.dues.ui.due_and_payment_columns import DuesColumnContext
from secretariat.ui.badge_and_gauge_painting import PillSpec
from secretariat.ui.widgets.table_column import TableColumn


@dataclass(frozen=True, slots=True, kw_only=True)
class NumberedBatchLine:
    """Hold a batch payment with its position and the running total."""

    id: int
    rank: int
    line: PaymentBatchLine
    so_far: Decimal


def number_batch_lines(lines: Sequence[PaymentBatchLine]) -> list[NumberedBatchLine]:
    """Return the payments of a batch with their ranks and running totals, latest first."""
    sums = accumulate(line.amount for line in lines)
    return [
        NumberedBatchLine(id=line.id, rank=rank, line=line, so_far=next(sums)) for rank, line in enumerate(lines, 1)
    ][::-1]


def sum_batch_lines(lines: Sequence[PaymentBatchLine]) -> Decimal:
    return sum((line.amount for line in lines), ZERO)


def get_control_total_hint(
    total: Decimal | None, lines: Sequence[PaymentBatchLine], pending: Decimal | None, currency_code: str
) -> tuple[str, str]:
    """Return the (state, text) hint that compares a payment batch with its control total."""
    if total is None:
        return "", ""
    left = total - sum_batch_lines(lines)
    gap = format_money(abs(left), currency_code)
    match compare_control_total(total, [line.amount for line in lines], pending):
        case ControlTotalStatus.RIGHT:
            return "ok", _("It adds up")
        case ControlTotalStatus.RIGHT_NEXT:
            return "ok", _("It will add up after this one")
        case ControlTotalStatus.TWICE:
            alike = [line.name for line in lines if line.amount == -left]
            name = max(reversed(alike), key=alike.count)
            if len(alike) > alike.count(name) == 1:  # several payers have this amount
                return "warning", _("{amount} too much: one counted twice, or left out of your total?", amount=gap)
            return "warning", _("{amount} too much: {name} counted twice?", amount=gap, name=name)
        case ControlTotalStatus.SWAPPED:
            return "warning", _("A gap of {amount}: two figures swapped?", amount=gap)
        case ControlTotalStatus.GAP:
            return "warning", _("A gap of {amount}", amount=gap)
    return "", ""


def _format_purpose(line: PaymentBatchLine) -> str:
    if others := [*dict.fromkeys(share.name for share in line.shares if share.party_id != line.party_id)]:
        return _("also for {names}", names=format_list(others))
    years = [*dict.fromkeys(share.label for share in line.shares)]
    return pgettext("column", "Dues {year}", year=format_list(years)) if years else ""


def _build_status_pill(line: PaymentBatchLine, today: date, code: str) -> PillSpec:
    if line.kept_until is not None:
        return PillSpec(
            text=_("Kept until {day}", day=format_short_day_month(line.kept_until, today)), tone="info", sign="wait"
        )
    if line.credit:
        text = _("{amount} as credit", amount=format_short_money(line.credit, code))
        return PillSpec(text=text if line.party_id else _("To be matched"), tone="warn", sign="part")
    if left := sum((share.left for share in line.shares), ZERO):
        return PillSpec(text=_("Left: {amount}", amount=format_short_money(left, code)), tone="warn", sign="part")
    several = ngettext("{count} settled", "{count} settled", len(line.shares))
    return PillSpec(text=several if len(line.shares) > 1 else pgettext("dues", "Paid"), tone="ok", sign="done")


def batch_columns(context: DuesColumnContext) -> tuple[TableColumn, ...]:
    """Build the columns of the payment batch table; none is sortable, to keep the order of entry."""

    def outcome(row: NumberedBatchLine) -> PillSpec:
        return _build_status_pill(row.line, context.today, context.currency)

    return (
        TableColumn(
            key="rank",
            title=lambda: _("N°"),
            text=lambda row: str(row.rank),
            value=lambda row: row.rank,
            width=52,
            kind="muted",
            is_sortable=False,
        ),
        TableColumn(
            key="name",
            title=lambda: _("Paid by"),
            text=lambda row: row.line.name,
            kind="two_lines",
            width=240,
            second=lambda row: _format_purpose(row.line),
            min_width=150,
            stretch=1,
            is_sortable=False,
        ),
        TableColumn(
            key="number",
            title=lambda: _("N° and bank, or reference"),
            kind="two_lines",
            width=180,
            text=lambda row: row.line.cheque_number or row.line.reference,
            second=lambda row: row.line.bank,
            is_sortable=False,
        ),
        TableColumn(
            key="outcome",
            title=lambda: pgettext("one year", "Dues"),
            text=lambda row: outcome(row).text,
            tone=lambda row: outcome(row).tone,
            sign=lambda row: outcome(row).sign,
            kind="pill",
            width=200,
            is_sortable=False,
        ),
        TableColumn(
            key="amount",
            title=lambda: pgettext("payment", "Amount"),
            value=lambda row: row.line.amount,
            text=lambda row: format_short_money(row.line.amount, context.currency),
            kind="amount",
            width=100,
            is_sortable=False,
        ),
        TableColumn(
            key="so_far",
            title=lambda: _("Running total"),
            value=lambda row: row.so_far,
            tone=lambda _row: "text2",
            text=lambda row: format_short_money(row.so_far, context.currency),
            kind="amount",
            width=108,
            is_sortable=False,
        ),
    )
