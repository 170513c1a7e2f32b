"""The words and the columns of a pile."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from itertools import accumulate

from secretariat.base.formats import day_month, enumeration, money, short_money
from secretariat.base.i18n import _, ngettext, pgettext
from secretariat.dues.rows.piles import PileLine
from secretariat.dues.rules import ZERO
from secretariat.dues.rules.piles import Tally, tally
from secretariat.ui.draw import PillSpec
from secretariat.ui.dues.columns import Setting
from secretariat.ui.widgets.columns import Column


@dataclass(frozen=True, slots=True, kw_only=True)
class Ranked:
    """A line with its place in the pile, and what the pile adds up to with it."""

    id: int
    rank: int
    line: PileLine
    so_far: Decimal


def ranked(lines: Sequence[PileLine]) -> list[Ranked]:
    """The last one typed on top."""
    sums = accumulate(line.amount for line in lines)
    return [Ranked(id=line.id, rank=rank, line=line, so_far=next(sums)) for rank, line in enumerate(lines, 1)][::-1]


def total_of(lines: Sequence[PileLine]) -> Decimal:
    return sum((line.amount for line in lines), ZERO)


def tally_text(total: Decimal | None, lines: Sequence[PileLine], typing: Decimal | None, code: str) -> tuple[str, str]:
    """The state and the words of the adding machine's field."""
    if total is None:
        return "", ""
    left = total - total_of(lines)
    gap = money(abs(left), code)
    match tally(total, [line.amount for line in lines], typing):
        case Tally.RIGHT:
            return "ok", _("It adds up")
        case Tally.RIGHT_NEXT:
            return "ok", _("It will add up after this one")
        case Tally.TWICE:
            alike = [line.name for line in lines if line.amount == -left]
            name = max(reversed(alike), key=alike.count)
            if len(alike) > alike.count(name) == 1:  # any of them may be
                return "warning", _("{amount} too much: one counted twice, or left out of your total?", amount=gap)
            return "warning", _("{amount} too much: {name} counted twice?", amount=gap, name=name)
        case Tally.SWAPPED:
            return "warning", _("A gap of {amount}: two figures swapped?", amount=gap)
        case Tally.GAP:
            return "warning", _("A gap of {amount}", amount=gap)
    return "", ""


def _for_what(line: PileLine) -> str:
    if others := [*dict.fromkeys(share.name for share in line.shares if share.party_id != line.party_id)]:
        return _("also for {names}", names=enumeration(others))
    years = [*dict.fromkeys(share.label for share in line.shares)]
    return pgettext("column", "Dues {year}", year=enumeration(years)) if years else ""


def _outcome(line: PileLine, today: date, code: str) -> PillSpec:
    if line.kept_until is not None:
        return PillSpec(text=_("Kept until {day}", day=day_month(line.kept_until, today)), tone="info", sign="wait")
    if line.credit:
        said = _("{amount} as credit", amount=short_money(line.credit, code))
        return PillSpec(text=said if line.party_id else _("To be matched"), tone="warn", sign="part")
    if left := sum((share.left for share in line.shares), ZERO):
        return PillSpec(text=_("Left: {amount}", amount=short_money(left, code)), tone="warn", sign="part")
    several = ngettext("{count} settled", "{count} settled", len(line.shares))
    return PillSpec(text=several if len(line.shares) > 1 else pgettext("dues", "Paid"), tone="ok", sign="done")


def pile_columns(setting: Setting) -> tuple[Column, ...]:
    """In the design's order and widths; none sorts, for the order is that of the pile."""

    def outcome(row: Ranked) -> PillSpec:
        return _outcome(row.line, setting.today, setting.currency)

    return (
        Column(
            key="rank",
            title=lambda: _("N°"),
            text=lambda row: str(row.rank),
            value=lambda row: row.rank,
            width=52,
            kind="muted",
            is_sortable=False,
        ),
        Column(
            key="name",
            title=lambda: _("Paid by"),
            text=lambda row: row.line.name,
            kind="two_lines",
            width=240,
            second=lambda row: _for_what(row.line),
            min_width=150,
            stretch=1,
            is_sortable=False,
        ),
        Column(
            key="number",
            title=lambda: _("N° and bank, or reference"),
            kind="two_lines",
            width=180,
            text=lambda row: row.line.cheque_number or row.line.reference,
            second=lambda row: row.line.bank,
            is_sortable=False,
        ),
        Column(
            key="outcome",
            title=lambda: pgettext("one year", "Dues"),
            text=lambda row: outcome(row).text,
            tone=lambda row: outcome(row).tone,
            sign=lambda row: outcome(row).sign,
            kind="pill",
            width=200,
            is_sortable=False,
        ),
        Column(
            key="amount",
            title=lambda: pgettext("payment", "Amount"),
            value=lambda row: row.line.amount,
            text=lambda row: short_money(row.line.amount, setting.currency),
            kind="amount",
            width=100,
            is_sortable=False,
        ),
        Column(
            key="so_far",
            title=lambda: _("Running total"),
            value=lambda row: row.so_far,
            tone=lambda _row: "text2",
            text=lambda row: short_money(row.so_far, setting.currency),
            kind="amount",
            width=108,
            is_sortable=False,
        ),
    )
