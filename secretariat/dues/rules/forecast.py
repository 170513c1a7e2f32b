"""What a scale would bring, and who would pay more: the same members, with the same headcounts, for a whole year."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import ROUND_HALF_UP, Decimal
from functools import cached_property

from secretariat.base.errors import Refusal
from secretariat.base.money import Currency, round_half_up
from secretariat.base.text import search_key
from secretariat.dues.rules import ZERO
from secretariat.dues.rules.reductions import Circumstances, Reduction, less, strongest
from secretariat.dues.rules.scales import MissingHeadcount, ScaleLineRow, by_category, line_for


@dataclass(frozen=True, slots=True, kw_only=True)
class Liable:
    """An active member, with what its dues depend on."""

    id: int  # of its party
    number: str
    name: str
    sort_key: str
    category_id: int
    category: str
    headcount: int | None
    circumstances: Circumstances


@dataclass(frozen=True, slots=True, kw_only=True)
class Price:
    """What a member pays for a whole year: the amount of its ``line``, less its reduction."""

    line: ScaleLineRow
    reduction: Reduction | None
    amount: Decimal

    @property
    def taken_off(self) -> Decimal:
        return self.line.amount - self.amount


@dataclass(frozen=True, kw_only=True)
class Tariff:
    """A scale, saved or being typed, for the year of that ``label``. An amount still to be typed is negative."""

    label: str
    starts_on: date
    lines: tuple[ScaleLineRow, ...]
    reductions: tuple[Reduction, ...] = ()

    @cached_property
    def _lines(self) -> Mapping[int, tuple[ScaleLineRow, ...]]:
        return by_category(self.lines)

    def price(self, member: Liable, currency: Currency) -> Price:
        """Raises as :func:`line_for`."""
        line = line_for(self._lines.get(member.category_id, ()), member.headcount, member.category)
        rule = strongest(self.reductions, member.circumstances, self.starts_on, line.amount) if line.amount else None
        amount = round_half_up(less(line.amount, rule.percent), currency) if rule else line.amount
        return Price(line=line, reduction=rule, amount=amount)


@dataclass(frozen=True, slots=True, kw_only=True)
class Compared:
    """One member under both scales; ``former`` is nothing where the one before had no amount for it."""

    id: int
    member: Liable
    former: Price | None
    price: Price

    @property
    def before(self) -> Decimal:
        return self.former.amount if self.former else ZERO

    @property
    def change(self) -> Decimal:
        return self.price.amount - self.before

    @property
    def changes_bracket(self) -> bool:
        """Whether it falls in a bracket that begins elsewhere: one that only ends elsewhere is the same."""
        return self.former is not None and self.former.line.from_headcount != self.price.line.from_headcount

    @property
    def name(self) -> str:
        return self.member.name

    @property
    def search_key(self) -> str:
        return search_key(self.member.name, self.member.number, self.member.category)


@dataclass(frozen=True, slots=True, kw_only=True)
class Effect:
    """How many members a line or a rule is for, and what it comes to under the former scale and under this one."""

    count: int = 0
    before: Decimal = ZERO
    after: Decimal = ZERO

    @property
    def change(self) -> Decimal:
        return self.after - self.before


@dataclass(frozen=True, slots=True, kw_only=True)
class Forecast:
    """``lines`` and ``rules`` are in the order of the tariff; lines and categories count before reductions.

    Who cannot be priced is in neither year: the members of a line without its amount (they are counted beside it),
    those of categories ``without_line`` (by name), those ``without_headcount``. ``undated`` organisations have no
    founding day.
    """

    tariff: Tariff
    former: Tariff | None
    rows: tuple[Compared, ...]
    lines: tuple[Effect, ...]
    rules: tuple[Effect, ...]
    categories: Mapping[str, Effect]
    reductions: Effect
    total: Effect
    without_line: Mapping[str, int]
    without_headcount: int
    undated: int

    @property
    def shares(self) -> tuple[int, int, int]:
        """How many pay more, the same, and less."""
        more, fewer = sum(row.change > 0 for row in self.rows), sum(row.change < 0 for row in self.rows)
        return more, len(self.rows) - more - fewer, fewer


def forecast(members: Iterable[Liable], tariff: Tariff, former: Tariff | None, currency: Currency) -> Forecast:
    """Price every member under both scales; the brackets of ``tariff`` must have no fault."""
    rows: list[Compared] = []
    in_line, without_line, without_headcount = Counter[ScaleLineRow](), Counter[str](), 0
    for member in members:
        try:
            price = tariff.price(member, currency)
        except MissingHeadcount:
            without_headcount += 1
            continue
        except Refusal:
            without_line[member.category] += 1
            continue
        in_line[price.line] += 1
        try:
            before = former.price(member, currency) if former else None
        except Refusal:
            before = None
        if price.line.amount > 0 or (price.line.amount == 0 and before is not None and before.amount):
            rows.append(Compared(id=member.id, member=member, former=before, price=price))
    of_line: defaultdict[ScaleLineRow, list[Compared]] = defaultdict(list)
    of_category: defaultdict[str, list[Compared]] = defaultdict(list)
    for row in rows:
        of_line[row.price.line].append(row)
    for line in tariff.lines:
        if of_line[line]:
            of_category[of_line[line][0].member.category] += of_line[line]
    whole = _gross(rows, len(rows))
    total = Effect(
        count=len(rows), before=_sum(row.before for row in rows), after=_sum(row.price.amount for row in rows)
    )
    return Forecast(
        tariff=tariff,
        former=former,
        rows=tuple(rows),
        total=total,
        lines=tuple(_gross(of_line[line], in_line[line]) for line in tariff.lines),
        rules=tuple(_of_rule(rule, rows, tariff.starts_on) for rule in tariff.reductions),
        categories={name: _gross(own, len(own)) for name, own in of_category.items()},
        reductions=Effect(
            count=sum(row.price.reduction is not None for row in rows),
            before=total.before - whole.before,
            after=total.after - whole.after,
        ),
        without_line=without_line,
        without_headcount=without_headcount,
        undated=sum(_is_undated(row.member.circumstances) for row in rows),
    )


def probable(total: Decimal, shares: Sequence[Decimal]) -> Decimal:
    """What will probably come in, by the mean of the ``shares`` that came in before.

    Rounded to the thousand, or to its first two figures where it is small.
    """
    amount = total * sum(shares, ZERO) / len(shares)
    step = Decimal(10) ** min(3, max(0, amount.adjusted() - 1))
    return (amount / step).quantize(Decimal(1), ROUND_HALF_UP) * step


def _is_undated(member: Circumstances) -> bool:
    return member.is_organisation and member.founded_on is None


def _sum(amounts: Iterable[Decimal]) -> Decimal:
    return sum(amounts, ZERO)


def _gross(rows: Sequence[Compared], count: int) -> Effect:
    before = _sum(row.former.line.amount for row in rows if row.former)
    return Effect(count=count, before=before, after=_sum(row.price.line.amount for row in rows))


def _of_rule(rule: Reduction, rows: Sequence[Compared], starts_on: date) -> Effect:
    """Whom it is the strongest for, and what it takes off; whom it would be for, while it is not applied."""
    if not rule.is_applied:
        entitled = (rule.is_for(row.member.circumstances, starts_on, row.price.line.amount) for row in rows)
        return Effect(count=sum(entitled))
    own = [row for row in rows if row.price.reduction is rule]
    return Effect(count=len(own), after=-_sum(row.price.taken_off for row in own))
