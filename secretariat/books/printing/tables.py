"""The pieces of the accountant's file, each as one table: the same for a workbook, for paper and for the page."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal

from secretariat.base import formats
from secretariat.base.formats import date_text
from secretariat.base.i18n import _, ngettext, pgettext
from secretariat.books.rows import Accounts, Lack, Piece
from secretariat.books.rules.totals import Term
from secretariat.dues.phrases import METHODS
from secretariat.dues.rules import ZERO
from secretariat.interchange.fec import FecLine

Cell = str | int | Decimal | date | None


@dataclass(frozen=True, slots=True, kw_only=True)
class Table:
    """``headers`` are titles with their share of the width on paper. The columns at the places ``summed`` have a total,
    and the first of them is that of the piece. ``detail`` says in a few words what it holds."""

    title: str
    detail: str
    headers: tuple[tuple[str, float], ...]
    rows: Sequence[tuple[Cell, ...]]
    summed: tuple[int, ...]
    is_paper: bool = False

    @property
    def total(self) -> Decimal:
        return self._sum(self.summed[0])

    def totals(self) -> tuple[Cell, ...]:
        """The last row."""
        return _("Total"), *(self._sum(at) if at in self.summed else None for at in range(1, len(self.headers)))

    def _sum(self, at: int) -> Decimal:
        return sum((cell for row in self.rows if isinstance(cell := row[at], Decimal)), ZERO)


def tables(accounts: Accounts) -> dict[Piece, Table]:
    """The pieces that hold something, in their order."""
    return {piece: table for piece, make in _MAKERS.items() if (table := make(accounts)).rows}


def fec_lines(accounts: Accounts) -> Iterator[FecLine]:
    """The entries line by line, numbered from 1. Being derived from what was recorded, each is valid from its day."""
    for number, entry in enumerate(accounts.entries, start=1):
        label = _(entry.cause.label, about=entry.about, name=entry.name).strip()
        for post, amount in entry.amounts:
            member, name = accounts.members[post.party_id] if post.party_id else ("", "")
            yield FecLine(
                book=entry.book.value,
                book_name=_(entry.book.label),
                number=number,
                on=entry.on,
                account=accounts.numbers[post.account],
                account_name=_(post.account.label),
                party=f"M{member}" if member else f"P{post.party_id}" if post.party_id else "",
                party_name=name,
                piece=entry.piece,
                piece_on=entry.on,
                label=label,
                debit=max(amount, ZERO),
                credit=max(-amount, ZERO),
                valid_on=entry.on,
            )


def _journal(accounts: Accounts) -> Table:
    count = len(accounts.entries)
    return Table(
        title=_("Journal of entries"),
        detail=ngettext("{count} entry, debit equal to credit", "{count} entries, debit equal to credit", count),
        headers=(
            (_("No."), 1),
            (_("Date"), 2),
            (pgettext("books", "Journal"), 1.4),
            (pgettext("books", "Voucher"), 3),
            (pgettext("books", "Account"), 1.6),
            (_("Member"), 4),
            (pgettext("books", "Wording"), 6),
            (pgettext("books", "Debit"), 2.4),
            (pgettext("books", "Credit"), 2.4),
        ),
        rows=[
            (
                each.number,
                each.on,
                each.book,
                each.piece,
                each.account,
                f"{each.party} {each.party_name}".strip(),
                each.label,
                each.debit or None,
                each.credit or None,
            )
            for each in fec_lines(accounts)
        ],
        summed=(7, 8),
    )


def _payments(accounts: Accounts) -> Table:
    count = len(accounts.payments)
    return Table(
        title=pgettext("books", "Payments received"),
        detail=ngettext("{count} line, by day, means and dues", "{count} lines, by day, means and dues", count),
        headers=(
            (_("Date"), 2),
            (_("Receipt n°"), 2.8),
            (_("No."), 1.2),
            (_("Member"), 4),
            (_("Paid by"), 2.6),
            (pgettext("payment", "Means"), 2.2),
            (_("Reference"), 3),
            (pgettext("books", "Dues paid"), 3),
            (_("Year"), 1.3),
            (pgettext("payment", "Amount"), 2.4),
            (_("Cancelled, not counted"), 2.2),
        ),
        rows=[
            (
                each.on,
                each.payment,
                _number(accounts, each.party_id),
                each.name,
                each.payer if each.payer != each.name else "",
                _(METHODS[each.method]),
                each.told_by,
                each.reference or ("" if each.cancelled else pgettext("payment", "Credit")),
                each.year,
                each.amount,
                each.cancelled,
            )
            for each in accounts.payments
        ],
        summed=(9,),
    )


def _dues(accounts: Accounts) -> Table:
    count = len(accounts.dues)
    return Table(
        title=_("Dues by member"),
        detail=ngettext("{count} line: called, settled, left", "{count} lines: called, settled, left", count),
        headers=(
            (_("No."), 1),
            (_("Member"), 5),
            (_("Reference"), 2.6),
            (_("Year"), 1.3),
            (_("Owed before"), 2),
            (pgettext("books", "Called"), 2),
            (pgettext("books", "Settled"), 2),
            (_("Left to pay"), 2),
        ),
        rows=[
            (
                _number(accounts, each.party_id),
                each.name,
                each.reference,
                each.year,
                each.owed_before,
                each.called,
                each.settled,
                each.owed,
            )
            for each in accounts.dues
        ],
        summed=(5, 4, 6, 7),
    )


def _owed(accounts: Accounts) -> Table:
    last_on, count = accounts.span.last_on, accounts.total(Term.OWED_AFTER).count
    on = min(last_on, accounts.today)
    has_ahead = any(each.owed and each.starts_on > last_on for each in accounts.dues)
    return Table(
        title=_("Owed on {date}", date=date_text(last_on)),
        detail=ngettext("{count} member, the oldest debt first", "{count} members, the oldest debt first", count),
        headers=(
            (_("No."), 1),
            (_("Member"), 5),
            (_("Reference"), 2.6),
            (_("Due date"), 2),
            (_("Days late"), 1.6),
            (_("Left to pay"), 2),
            *[(_("Of which called ahead"), 2.2)] * has_ahead,
        ),
        rows=[
            (
                _number(accounts, each.party_id),
                each.name,
                each.reference,
                each.due_on,
                max(0, (on - each.due_on).days) or None,
                each.owed,
                *[each.owed if each.starts_on > last_on else None] * has_ahead,
            )
            for each in sorted(accounts.dues, key=lambda each: each.due_on)
            if each.owed
        ],
        summed=(5, 6) if has_ahead else (5,),
        is_paper=True,
    )


def _invoices(accounts: Accounts) -> Table:
    count = len(accounts.invoices)
    return Table(
        title=_("Invoices and credit notes"),
        detail=ngettext("{count} paper, by number", "{count} papers, by number", count),
        headers=(
            (_("Date"), 2),
            (pgettext("books", "Voucher"), 2.8),
            (_("No."), 1),
            (_("Member"), 5),
            (pgettext("books", "Cancels"), 2.8),
            (_("Without tax"), 2),
            (pgettext("books", "Tax"), 2),
            (_("Total"), 2),
        ),
        rows=[
            (
                each.issued_on,
                each.number,
                _number(accounts, each.party_id),
                each.name,
                each.cancels,
                *(-amount if each.cancels else amount for amount in (each.net, each.tax, each.total)),
            )
            for each in accounts.invoices
        ],
        summed=(7, 5, 6),
    )


def _slips(accounts: Accounts) -> Table:
    count = len({each.slip for each in accounts.cheques})
    has_unpaid = any(each.unpaid_on for each in accounts.cheques)
    return Table(
        title=_("Cheques brought to the bank"),
        detail=ngettext("{count} slip, cheque by cheque", "{count} slips, cheque by cheque", count),
        headers=(
            (pgettext("books", "Voucher"), 2.6),
            (_("Date"), 2),
            (_("Paid by"), 4),
            (_("Bank"), 3),
            (_("Cheque n°"), 2),
            (pgettext("payment", "Amount"), 2.2),
            *[(_("Unpaid on"), 2)] * has_unpaid,
        ),
        rows=[
            (each.slip, each.on, each.name, each.bank, each.cheque_number, each.amount, *[each.unpaid_on] * has_unpaid)
            for each in accounts.cheques
        ],
        summed=(5,),
        is_paper=True,
    )


def _lines(accounts: Accounts) -> Table:
    count, waiting = len(accounts.lines), sum(each.is_waiting for each in accounts.lines)
    detail = ngettext("{count} line, with what it is", "{count} lines, each with what it is", count)
    if waiting:
        detail = ngettext("{count} line, not explained", "{count} lines, {some} not explained", count, some=waiting)
    has_online = any(each.is_online for each in accounts.lines)  # apart, since its transfer is a line too
    return Table(
        title=_("Bank statements"),
        detail=detail,
        headers=(
            (_("Date"), 2),
            (pgettext("books", "Account"), 2.6),
            (pgettext("books", "Statement"), 3),
            (pgettext("books", "Wording"), 7),
            (pgettext("payment", "Amount"), 2.2),
            *[(_("Paid online"), 2.2)] * has_online,
            (_("Explained by"), 4),
        ),
        rows=[
            (
                each.on,
                each.account,
                each.file_name,
                each.text,
                None if each.is_online else each.amount,
                *[each.amount if each.is_online else None] * has_online,
                ", ".join((*each.pieces, *(f"{accounts.numbers[one]} {_(one.label)}" for one in each.accounts))),
            )
            for each in accounts.lines
        ],
        summed=(4, 5) if has_online else (4,),
    )


def _hours(accounts: Accounts) -> Table:
    return Table(
        title=_("Volunteering, for the annex"),
        detail=_("Hours given at the rate of their day; not in the journal"),
        headers=(
            (_("Since"), 2),
            (_("Until"), 2),
            (_("Hours"), 1.6),
            (_("Hourly rate"), 2),
            (pgettext("books", "Debit") + " 864000", 2.4),
            (pgettext("books", "Credit") + " 875000", 2.4),
        ),
        rows=[
            (each.first_on, each.last_on, formats.duration(each.minutes), each.rate, each.worth, each.worth)
            for each in accounts.volunteered
        ],
        summed=(4, 5),
        is_paper=True,
    )


def _places(accounts: Accounts) -> Table:
    """What is in no account adds up to what is told as missing; what is paid ahead is for the accountant to defer."""
    rows: list[tuple[Cell, ...]] = [
        (
            each.on,
            each.title,
            each.held_on,
            each.name,
            _(METHODS[each.method]),
            each.amount,
            None if each.is_at_bank else each.amount,
            each.amount if each.held_on > accounts.span.last_on else None,
        )
        for each in accounts.places
    ]
    told = sum((gap.amount or ZERO for gap in accounts.gaps if gap.lack is Lack.PLACES), ZERO)
    if rest := told - sum(each.amount for each in accounts.places if not each.is_at_bank):
        rows.append((None, _("Classed by hand, or refunds on no statement"), None, "", "", None, rest, None))
    return Table(
        title=_("Places paid"),
        detail=_("By event, with its date"),
        headers=(
            (_("Date"), 2),
            (_("Event"), 5),
            (_("Date of the event"), 2.2),
            (_("Name"), 4),
            (pgettext("payment", "Means"), 2.4),
            (pgettext("payment", "Amount"), 2.2),
            (_("Of which in no account"), 2.4),
            (_("Of which paid ahead"), 2.2),
        ),
        rows=rows,
        summed=(5, 6, 7),
    )


def _number(accounts: Accounts, party_id: int | None) -> str:
    return accounts.members[party_id][0] if party_id else ""


_MAKERS: dict[Piece, Callable[[Accounts], Table]] = {
    Piece.JOURNAL: _journal,
    Piece.PAYMENTS: _payments,
    Piece.DUES: _dues,
    Piece.OWED: _owed,
    Piece.INVOICES: _invoices,
    Piece.SLIPS: _slips,
    Piece.LINES: _lines,
    Piece.PLACES: _places,
    Piece.HOURS: _hours,
}
