"""Propose, from the amounts of a list, the prices of the rates and activities that it brings."""

import re
from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from decimal import Decimal

from secretariat.core.text_normalization import normalize
from secretariat.features.member_import.amount_cells import is_blank, split_priced_name, sum_cell
from secretariat.features.member_import.club_columns import ColumnRole
from secretariat.features.member_import.money_titles import is_fee_title
from secretariat.features.member_import.price_inference import PricedLine, find_unproven_items, infer_prices
from secretariat.features.member_import.rate_keys import build_rate_key
from secretariat.features.member_import.rows import RateQuestion

_MIN_SECTION_SHARE = 0.7  # of the lines that must have the usual price of their section
_PRICE_ROLES = (ColumnRole.AMOUNT_DUE, ColumnRole.PRICE, ColumnRole.FEE)
_HOUSEHOLD_NAME = re.compile(r"\b(couple|duo|famil|foyer|household)")


def find_section_prices(lines: Iterable[tuple[str, Decimal | None]]) -> dict[str, Decimal]:
    """Return the usual price by section from (section, amount) pairs; empty unless the price goes by section."""
    amounts: dict[str, Counter[Decimal]] = defaultdict(Counter)
    for section, amount in lines:
        if section and amount:
            amounts[section][amount] += 1

    prices = {}
    explained = 0
    for section, counts in amounts.items():
        prices[section], count = counts.most_common(1)[0]
        explained += count

    is_regular = explained >= sum(counts.total() for counts in amounts.values()) * _MIN_SECTION_SHARE
    return prices if is_regular and len(set(prices.values())) > 1 else {}


def _build_rate_item(name: str) -> str:
    """Return the key under which price inference knows a rate, apart from an activity of the same name."""
    return f"rate {build_rate_key(name)}"


def _build_activity_item(name: str) -> str:
    return f"activity {build_rate_key(name)}"


class PriceProposals:
    """Collect what each line takes and what it costs. ``rates`` and ``activities`` give the known prices by name."""

    def __init__(
        self,
        headers: Sequence[str],
        roles: Mapping[int, ColumnRole],
        rates: Mapping[str, Decimal],
        activities: Mapping[str, Decimal],
        column_prices: Mapping[int, Decimal],
    ) -> None:
        self._column_prices = column_prices  # from the list's row of prices, by position
        self._headers = headers
        self._roles = roles
        self._known = {_build_rate_item(name): price for name, price in rates.items()}
        self._known |= {_build_activity_item(name): price for name, price in activities.items()}

        self._rate_items: set[str] = set()
        self._lines: list[PricedLine] = []
        self._discounted_lines: list[PricedLine] = []
        self._has_fee: dict[tuple[str, frozenset[int]], list[bool]] = defaultdict(list)  # by rate and family
        self._free_counts: Counter[str] = Counter()  # of the lines that state 0, by rate
        self._has_amount: dict[tuple[str, frozenset[int]], list[bool]] = defaultdict(list)

    def add_line(
        self,
        cells: Sequence[str],
        rate: str,
        total: Decimal | None,
        activities: Sequence[tuple[int, str]],
        family: frozenset[int],
        *,
        repeats_amounts: bool,
    ) -> None:
        """Note a member's line, with the name of her rate and her amount due if the list gives one.

        ``activities`` are (column, name) pairs. ``family`` holds her reference and those of her relatives.
        ``repeats_amounts`` is for the second person of a line that has one amount for both.
        """
        rate_key = _build_rate_item(rate)
        self._rate_items.add(rate_key)
        items = set() if ColumnRole.FEE in self._roles.values() else {rate_key}
        amounts: dict[ColumnRole, Decimal] = dict.fromkeys(ColumnRole, Decimal(0))
        is_discounted = False

        for position, role in self._roles.items():
            cell = cells[position]
            if is_blank(cell):
                continue
            if role is ColumnRole.PRICE and is_fee_title(self._headers[position]):
                continue  # an entry fee is paid once, and is no part of the rate

            amount = sum_cell(cell)
            if role is ColumnRole.ACTIVITIES:
                items.update(_build_activity_item(name) for column, name in activities if column == position)
            elif role in (ColumnRole.ACTIVITY, ColumnRole.FEE):
                name, price = split_priced_name(self._headers[position])
                key = rate_key if role is ColumnRole.FEE else _build_activity_item(name)
                amount = amount or price or self._column_prices.get(position)
                if amount is not None:
                    self._lines.append(PricedLine(frozenset((key,)), amount))
                else:
                    items.add(key)
            elif role in (ColumnRole.DISCOUNT, ColumnRole.DEDUCTION):
                is_discounted = True
            amounts[role] += abs(amount or Decimal(0))

        self._has_fee[rate_key, family].append(bool(amounts[ColumnRole.FEE]))
        has_amount = bool(total or amounts[ColumnRole.PRICE] or amounts[ColumnRole.FEE])
        self._has_amount[rate_key, family].append(has_amount and not repeats_amounts)
        price_cells = (cells[position] for position, role in self._roles.items() if role in _PRICE_ROLES)
        self._free_counts[rate_key] += not has_amount and any(sum_cell(cell) == 0 for cell in price_cells)

        # What has no column of its own is the price of the remaining items.
        rest = amounts[ColumnRole.PRICE]
        if total and not rest:
            rest = total - amounts[ColumnRole.ACTIVITY] - amounts[ColumnRole.FEE]
            rest += amounts[ColumnRole.DISCOUNT] + amounts[ColumnRole.DEDUCTION]
        if rest or total:
            rest -= sum(self._known.get(item, 0) for item in items)
            lines = self._discounted_lines if is_discounted else self._lines
            lines.append(PricedLine(frozenset(items - self._known.keys()), rest))

    def complete(
        self, rates: Sequence[RateQuestion], activities: Sequence[RateQuestion]
    ) -> tuple[tuple[RateQuestion, ...], tuple[RateQuestion, ...]]:
        """Return the questions on rates and on activities, with the prices that the list proves."""
        # If everybody takes one class, nothing tells the rate from the class: the cheapest rate is then free.
        cheapest_first = sorted(self._lines, key=lambda line: line.amount)
        free = []
        for line in cheapest_first:
            free += [item for item in line.items & self._rate_items if item not in free]
        if not free:  # the list only has amounts for activities
            free = [_build_rate_item(question.name) for question in rates]

        prices = infer_prices([*self._lines, *self._discounted_lines], free) | infer_prices(self._lines, free)
        unproven = find_unproven_items(self._lines, prices)

        def propose(question: RateQuestion, item: str) -> RateQuestion:
            _name, written_price = split_priced_name(question.name)
            inferred = None if item in unproven else prices.get(item, question.proposed_amount)
            return replace(
                question,
                proposed_amount=written_price or inferred,
                has_varying_price=item in unproven,
                is_per_household=self._has_one_fee_per_family(item) or self._is_shared(question.name, item),
            )

        return (
            tuple(propose(question, _build_rate_item(question.name)) for question in rates),
            tuple(propose(question, _build_activity_item(question.name)) for question in activities),
        )

    def _has_one_fee_per_family(self, rate_key: str) -> bool:
        """Return whether several families, and most of them, have the fee on only one of their lines."""
        counts = [sum(fees) for (key, _family), fees in self._has_fee.items() if key == rate_key and len(fees) > 1]
        return counts.count(1) > max(len(counts) / 2, 1)

    def _is_shared(self, name: str, rate_key: str) -> bool | None:
        """Return whether a rate has a name such as « Couple », and about one amount for two lines or more.

        Returns None if only its name or only its amounts suggest that a household pays it once.
        """
        families = [lines for (key, _family), lines in self._has_amount.items() if key == rate_key]
        counts = [sum(lines) for lines in families]
        blank_count = sum(lines.count(False) for lines in families)
        if not blank_count or sum(count > 1 for count in counts) >= max(counts.count(1), 1):
            return False

        is_named = bool(_HOUSEHOLD_NAME.search(normalize(name)))
        if not is_named:  # a line that states 0 owes nothing, whoever pays the rate
            blank_count -= self._free_counts[rate_key]
        has_one_for_two = blank_count > sum(counts) / 2 > 0
        return is_named if is_named == has_one_for_two else None
