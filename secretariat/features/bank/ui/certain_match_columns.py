"""Build the columns and the summary of the table of certain matches."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Sequence

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_short_date
from secretariat.features.bank.rows import ReconciliationLineRow
from secretariat.features.bank.rules.proposals import MatchKind
from secretariat.features.bank.text.amounts import format_bank_amount
from secretariat.features.bank.text.matches import format_match_proof, format_share_labels
from secretariat.features.bank.ui.statement_line_columns import (
    TwoLineText,
    format_numeric_day_month,
    split_line_for_display,
)
from secretariat.ui.widgets.table_column import TableColumn, checkbox_column


def format_match_kind_counts(rows: Sequence[ReconciliationLineRow]) -> str:
    """Summarise proposed matches by kind, e.g. « 36 cotisations, 1 remise de chèques »."""
    counts = Counter[MatchKind]()
    for row in rows:
        share = row.proposals[0].shares[0]
        # A payment with a label is for something else than dues.
        counts[MatchKind.CLASSED if share.label else share.kind] += 1

    labels = []
    if count := counts[MatchKind.PAYMENT]:
        labels.append(ngettext("{count} dues payment", "{count} dues payments", count))
    if count := counts[MatchKind.SLIP]:
        labels.append(ngettext("{count} cheque deposit", "{count} cheque deposits", count))
    if count := counts[MatchKind.CLASSED]:
        labels.append(ngettext("{count} other transaction", "{count} other transactions", count))
    kinds = ", ".join(labels)

    if not (postponed_dates := [row.counts_on for row in rows if row.counts_on]):
        return kinds
    late = ngettext(
        "{count} line in a locked period will be dated {day}",
        "{count} lines in a locked period will be dated {day}",
        len(postponed_dates),
        day=format_short_date(postponed_dates[0]),
    )
    return f"{late} · {kinds}"


def _describe_best_proposal(row: ReconciliationLineRow) -> TwoLineText:
    return TwoLineText(*format_share_labels(row.proposals[0].shares[0]))


def build_certain_match_columns(is_ticked: Callable[[ReconciliationLineRow], bool]) -> tuple[TableColumn, ...]:
    """Build the columns of the table of certain matches."""
    return (
        checkbox_column(is_ticked),
        TableColumn(
            key="day",
            title=lambda: _("Date"),
            text=lambda row: format_numeric_day_month(row.line.booked_on),
            kind="muted",
            value=lambda row: row.line.booked_on,
            width=60,
        ),
        TableColumn(
            key="text",
            title=lambda: _("Bank line"),
            text=lambda row: split_line_for_display(row).title,
            kind="two_lines",
            second=lambda row: split_line_for_display(row).detail,
            tip=lambda row: row.line.text,
            width=170,
            stretch=3,
        ),
        TableColumn(
            key="noted",
            title=lambda: _("Suggested match"),
            kind="two_lines",
            width=170,
            stretch=1,
            text=lambda row: _describe_best_proposal(row).title,
            second=lambda row: _describe_best_proposal(row).detail,
        ),
        TableColumn(
            key="proof",
            title=lambda: _("Matched by"),
            text=lambda row: format_match_proof(row.proposals[0]),
            kind="icon_text",
            sign=lambda _row: "check",
            tone=lambda _row: "text",
            width=170,
        ),
        TableColumn(
            key="amount",
            title=lambda: _("Amount"),
            text=lambda row: format_bank_amount(row.line.amount, row.currency),
            value=lambda row: row.line.amount,
            kind="amount",
            width=104,
        ),
    )
