"""Build the rows and columns of the two bank tables: all lines of an account, and certain matches."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Container, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_short_date
from secretariat.core.tones import Tone
from secretariat.features.bank.rows import BankAccountDetail, ReconciliationLineRow
from secretariat.features.bank.rules.line_text_parsing import split_bank_prefix
from secretariat.features.bank.rules.matching_types import (
    PAID_TWICE_MESSAGE,
    PROBABLE_SCORE,
    BankMatchProposal,
    MatchKind,
)
from secretariat.features.bank.text import format_bank_amount, format_match_proof, format_share_labels
from secretariat.ui.widgets.table_column import TableColumn, checkbox_column

BankPillState = tuple[str, Tone, str]
"""The text, tone and icon of a status pill."""

CERTAIN_ID = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class BankListEntry:
    """Describe a table row: one bank line or, without ``row``, the summary of all certain matches."""

    id: int
    group: tuple[int, str]
    texts: tuple[str, str]
    amount: Decimal
    currency: str
    state: BankPillState
    day: date | None = None
    row: ReconciliationLineRow | None = None


def build_bank_list_entries(
    detail: BankAccountDetail, certain: Sequence[ReconciliationLineRow], unticked: Container[int]
) -> list[BankListEntry]:
    """Build the table rows: a summary of the certain matches, then unmatched, ignored and matched lines.

    Ignored and matched lines are listed latest first.
    """
    sure = {row.id: row for row in certain if row.id not in unticked}
    ignored = [row for row in detail.matched if row.shares[0].kind is MatchKind.IGNORED]
    parts = (
        (_("To decide"), [row for row in detail.unmatched if row.id not in sure]),
        (pgettext("bank lines", "Ignored"), ignored[::-1]),
        (
            _("Recently matched"),
            [row for row in reversed(detail.matched) if row.shares[0].kind is not MatchKind.IGNORED],
        ),
    )
    line_entries = [
        BankListEntry(
            id=row.id,
            group=(rank, f"{title} {len(rows)}"),
            texts=split_line_for_display(row),
            amount=row.line.amount,
            currency=row.currency,
            state=_get_status_pill(row),
            day=row.line.booked_on,
            row=row,
        )
        for rank, (title, rows) in enumerate(parts, 1)
        for row in rows
    ]
    if not certain:
        return line_entries
    summary = BankListEntry(
        id=CERTAIN_ID,
        group=(0, pgettext("bank lines", "Recognised")),
        currency=detail.currency,
        texts=(format_certain_count(len(sure)), _("to accept at once")),
        state=(_("Recognised"), "ok", "done"),
        amount=sum((row.line.amount for row in sure.values()), Decimal(0)),
    )
    return [summary, *line_entries]


def format_certain_count(count: int) -> str:
    return ngettext("{count} recognised line", "{count} recognised lines", count)


def format_match_kind_counts(rows: Sequence[ReconciliationLineRow]) -> str:
    """Summarise proposed matches by kind, e.g. « 36 cotisations, 1 remise de chèques »."""
    counts = Counter(
        MatchKind.CLASSED if share.label else share.kind for share in (row.proposals[0].shares[0] for row in rows)
    )
    dues, deposit_slips, others = (counts[kind] for kind in (MatchKind.PAYMENT, MatchKind.SLIP, MatchKind.CLASSED))
    labels = (
        (dues, ngettext("{count} dues payment", "{count} dues payments", dues)),
        (deposit_slips, ngettext("{count} cheque deposit", "{count} cheque deposits", deposit_slips)),
        (others, ngettext("{count} other transaction", "{count} other transactions", others)),
    )
    kinds = ", ".join(text for count, text in labels if count)
    if not (postponed_dates := [row.counts_on for row in rows if row.counts_on]):
        return kinds
    late = ngettext(
        "{count} line in a locked period will be dated {day}",
        "{count} lines in a locked period will be dated {day}",
        len(postponed_dates),
        day=format_short_date(postponed_dates[0]),
    )
    return f"{late} · {kinds}"


def split_line_for_display(row: ReconciliationLineRow) -> tuple[str, str]:
    """Return two display lines for a bank line: payer and details, or else bank prefix and remaining text."""
    line = row.line
    if line.payer or line.email:
        return line.payer or line.email, line.email if line.payer and line.email else line.text
    return split_bank_prefix(line.text)


def get_confidence_pill(proposal: BankMatchProposal) -> BankPillState:
    """Return the pill ``(text, tone, icon)`` for a proposal's confidence."""
    if proposal.is_certain:
        return _("Recognised"), "ok", "done"
    return (_("Probable"), "info", "wait") if proposal.score >= PROBABLE_SCORE else (_("To check"), "warn", "part")


def _get_status_pill(row: ReconciliationLineRow) -> BankPillState:
    if row.shares and row.shares[0].kind is not MatchKind.IGNORED:
        return pgettext("bank line", "Matched"), "ok", "done"
    if row.shares:
        return pgettext("bank line", "Ignored"), "neutral", "none"
    first = row.proposals[0] if row.proposals else None
    if first is None or (
        first.shares[0].kind is MatchKind.CLASSED
        and not first.shares[0].transaction_id
        and first.score < PROBABLE_SCORE
    ):
        return _("To categorise"), "neutral", "none"
    if first.shares[0].kind is MatchKind.BOUNCE:
        return pgettext("cheque", "Unpaid"), "bad", "act"
    if any(clue.message == PAID_TWICE_MESSAGE for clue in first.clues):
        return _("Duplicate?"), "bad", "act"
    return (_("To split"), "warn", "part") if len(first.shares) > 1 else get_confidence_pill(first)


def _format_day_month(day: date | None) -> str:
    return format_short_date(day)[:5] if day else ""


def build_bank_line_columns() -> tuple[TableColumn, ...]:
    """Build the columns of the table of all lines; they are not sortable, to keep the working order."""
    return (
        TableColumn(
            key="day",
            title=lambda: _("Date"),
            text=lambda entry: _format_day_month(entry.day),
            value=lambda entry: entry.day,
            kind="muted",
            width=68,
            is_sortable=False,
        ),
        TableColumn(
            key="text",
            title=lambda: _("Bank line"),
            text=lambda entry: entry.texts[0],
            kind="two_lines",
            second=lambda entry: entry.texts[1],
            width=150,
            stretch=1,
            is_sortable=False,
        ),
        TableColumn(
            key="amount",
            title=lambda: _("Amount"),
            text=lambda entry: format_bank_amount(entry.amount, entry.currency),
            value=lambda entry: entry.amount,
            kind="amount",
            width=100,
            is_sortable=False,
        ),
        TableColumn(
            key="state",
            title=lambda: _("State"),
            text=lambda entry: entry.state[0],
            kind="pill",
            tone=lambda entry: entry.state[1],
            sign=lambda entry: entry.state[2],
            width=116,
            is_sortable=False,
        ),
    )


def build_certain_match_columns(is_ticked: Callable[[ReconciliationLineRow], bool]) -> tuple[TableColumn, ...]:
    """Build the columns of the table of certain matches."""
    return (
        checkbox_column(is_ticked),
        TableColumn(
            key="day",
            title=lambda: _("Date"),
            text=lambda row: _format_day_month(row.line.booked_on),
            kind="muted",
            value=lambda row: row.line.booked_on,
            width=60,
        ),
        TableColumn(
            key="text",
            title=lambda: _("Bank line"),
            text=lambda row: split_line_for_display(row)[0],
            kind="two_lines",
            second=lambda row: split_line_for_display(row)[1],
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
            text=lambda row: format_share_labels(row.proposals[0].shares[0])[0],
            second=lambda row: format_share_labels(row.proposals[0].shares[0])[1],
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
