"""The two lists of « Banque »: all lines of an account, and those that are certain."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Container, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal

from secretariat.bank.phrases import amount_text, proof_text, share_texts
from secretariat.bank.rows import AccountSheet, MatchRow
from secretariat.bank.rules.kinds import MatchKind
from secretariat.bank.rules.proposals import PROBABLE, TWICE, Proposal, gathered
from secretariat.bank.rules.texts import halves
from secretariat.base.formats import short_date
from secretariat.base.i18n import _, ngettext, pgettext
from secretariat.ui.widgets.columns import Column, tick_column

State = tuple[str, str, str]
"""The word, the tone and the sign of a pill."""

CERTAIN_ID = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class Entry:
    """A row of the list: a line, or without a ``row`` all that are certain."""

    id: int
    group: tuple[int, str]
    texts: tuple[str, str]
    amount: Decimal
    currency: str
    state: State
    day: date | None = None
    row: MatchRow | None = None


def entries(sheet: AccountSheet, certain: Sequence[MatchRow], unticked: Container[int]) -> list[Entry]:
    """The certain lines as one, those to decide, then those that were set aside or explained, the latest first."""
    sure = {row.id: row for row in certain if row.id not in unticked}
    ignored = [row for row in sheet.explained if row.shares[0].kind is MatchKind.IGNORED]
    parts = (
        (_("To decide"), [row for row in sheet.waiting if row.id not in sure]),
        (pgettext("bank lines", "Ignored"), ignored[::-1]),
        (_("Matched last"), [row for row in reversed(sheet.explained) if row.shares[0].kind is not MatchKind.IGNORED]),
    )
    found = [
        Entry(
            id=row.id,
            group=(rank, f"{title} {len(rows)}"),
            texts=line_texts(row),
            amount=row.line.amount,
            currency=row.currency,
            state=_state(row),
            day=row.line.booked_on,
            row=row,
        )
        for rank, (title, rows) in enumerate(parts, 1)
        for row in rows
    ]
    if not certain:
        return found
    together = Entry(
        id=CERTAIN_ID,
        group=(0, pgettext("bank lines", "Certain")),
        currency=sheet.currency,
        texts=(certain_text(len(sure)), _("to accept at once")),
        state=(_("Certain"), "ok", "done"),
        amount=sum((row.line.amount for row in sure.values()), Decimal(0)),
    )
    return [together, *found]


def certain_text(count: int) -> str:
    return ngettext("{count} line that is certain", "{count} lines that are certain", count)


def kinds_text(rows: Sequence[MatchRow]) -> str:
    """« 36 cotisations, 1 remise de chèques, 3 lignes habituelles »."""
    counts = Counter(row.proposals[0].shares[0].kind for row in rows)
    dues, slips, others = (counts[each] for each in (MatchKind.PAYMENT, MatchKind.SLIP, MatchKind.CLASSED))
    said = (
        (dues, ngettext("{count} payment of dues", "{count} payments of dues", dues)),
        (slips, ngettext("{count} slip of cheques", "{count} slips of cheques", slips)),
        (others, ngettext("{count} other movement", "{count} other movements", others)),
    )
    kinds = ", ".join(text for count, text in said if count)
    if not (held := [row.counts_on for row in rows if row.counts_on]):
        return kinds
    late = ngettext(
        "{count} of a locked period will count on {day}",
        "{count} of a locked period will count on {day}",
        len(held),
        day=short_date(held[0]),
    )
    return f"{late} · {kinds}"


def line_texts(row: MatchRow) -> tuple[str, str]:
    """A line on two: who paid above the rest, where the bank tells; else the text, cut after the words of all banks."""
    line = row.line
    if line.payer or line.email:
        return line.payer or line.email, line.email if line.payer and line.email else line.text
    return halves(line.text)


def degree(proposal: Proposal) -> State:
    """How sure a proposal is."""
    if proposal.is_certain:
        return _("Certain"), "ok", "done"
    return (_("Probable"), "info", "wait") if proposal.score >= PROBABLE else (_("To check"), "warn", "part")


def _state(row: MatchRow) -> State:
    if row.shares and row.shares[0].kind is not MatchKind.IGNORED:
        return pgettext("bank line", "Matched"), "ok", "done"
    if row.shares:
        return pgettext("bank line", "Ignored"), "neutral", "none"
    first = row.proposals[0] if row.proposals else None
    if first is None or (first.shares[0].kind is MatchKind.CLASSED and first.score < PROBABLE):
        return _("To class"), "neutral", "none"
    if first.shares[0].kind is MatchKind.BOUNCE:
        return pgettext("cheque", "Unpaid"), "bad", "act"
    if any(clue.message == TWICE for clue in first.clues):
        return _("Twice"), "bad", "act"
    return (_("To share"), "warn", "part") if len(gathered(first.shares)) > 1 else degree(first)


def _short_day(day: date | None) -> str:
    return short_date(day)[:5] if day else ""


def entry_columns() -> tuple[Column, ...]:
    """Those of all lines, whose order is that of the work."""
    return (
        Column(
            key="day",
            title=lambda: _("Date"),
            text=lambda each: _short_day(each.day),
            value=lambda each: each.day,
            kind="muted",
            width=68,
            is_sortable=False,
        ),
        Column(
            key="text",
            title=lambda: _("Line of the bank"),
            text=lambda each: each.texts[0],
            kind="two_lines",
            second=lambda each: each.texts[1],
            width=150,
            stretch=1,
            is_sortable=False,
        ),
        Column(
            key="amount",
            title=lambda: _("Amount"),
            text=lambda each: amount_text(each.amount, each.currency),
            value=lambda each: each.amount,
            kind="amount",
            width=100,
            is_sortable=False,
        ),
        Column(
            key="state",
            title=lambda: _("State"),
            text=lambda each: each.state[0],
            kind="pill",
            tone=lambda each: each.state[1],
            sign=lambda each: each.state[2],
            width=116,
            is_sortable=False,
        ),
    )


def certain_columns(is_ticked: Callable[[MatchRow], bool]) -> tuple[Column, ...]:
    """Those of the lines that are certain."""
    return (
        tick_column(is_ticked),
        Column(
            key="day",
            title=lambda: _("Date"),
            text=lambda row: _short_day(row.line.booked_on),
            kind="muted",
            value=lambda row: row.line.booked_on,
            width=60,
        ),
        Column(
            key="text",
            title=lambda: _("Line of the bank"),
            text=lambda row: line_texts(row)[0],
            kind="two_lines",
            second=lambda row: line_texts(row)[1],
            tip=lambda row: row.line.text,
            width=170,
            stretch=3,
        ),
        Column(
            key="noted",
            title=lambda: _("Will be noted"),
            kind="two_lines",
            width=170,
            stretch=1,
            text=lambda row: share_texts(row.proposals[0].shares[0])[0],
            second=lambda row: share_texts(row.proposals[0].shares[0])[1],
        ),
        Column(
            key="proof",
            title=lambda: _("Because"),
            text=lambda row: proof_text(row.proposals[0]),
            kind="icon_text",
            sign=lambda _row: "check",
            tone=lambda _row: "text",
            width=170,
        ),
        Column(
            key="amount",
            title=lambda: _("Amount"),
            text=lambda row: amount_text(row.line.amount, row.currency),
            value=lambda row: row.line.amount,
            kind="amount",
            width=104,
        ),
    )
