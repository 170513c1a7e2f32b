"""Work out what each line of an itemised list is asked, from its amounts, its family's and the usual prices."""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import replace
from decimal import Decimal

from secretariat.features.dues.importing.understanding.itemised_amounts import ItemisedAmounts, share_family_total
from secretariat.features.dues.importing.understanding.listed_season import ListedSeason, compute_price
from secretariat.features.dues.rules.listed_amounts import remove_discounts
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.member_import.club_columns import ColumnRole
from secretariat.features.member_import.hookspecs import ListedMember


class ListedAmounts:
    """Hold the amounts due of a list.

    Attributes:
        by_position: What each line is asked. A line that is left out is asked the usual price.
        family_totals: The totals that stand for a whole family, by position of their line.
        separate_refs: The members whose amount is their own, even if their rate is owed once by a household.
    """

    def __init__(self, reader: ItemisedAmounts, season: ListedSeason, lines: Iterable[ListedMember]) -> None:
        self._reader = reader
        self._season = season
        self.by_position: dict[int, Decimal] = {}
        self.family_totals: dict[int, Decimal] = {}
        self.separate_refs: set[int] = set()

        self.families: dict[frozenset[int], list[ListedMember]] = defaultdict(list)
        for line in lines:
            self.families[line.relatives | {line.ref}].append(line)
        for family in self.families.values():
            self._read_family(family)

    def _read_family(self, lines: Sequence[ListedMember]) -> None:
        reader = self._reader
        sums = [self._compute_price(line, line.cells) if reader.has_prices(line.cells) else None for line in lines]
        totals = [reader.read_total(line.cells) for line in lines]
        for line, total, summed in zip(lines, totals, sums, strict=True):
            amount = summed if total is None else total
            if amount is not None:
                self.by_position[line.position] = amount

        # One amount on the lines of a household is that of its rate.
        distinct = {self.by_position.get(line.position) for line in lines} - {None, ZERO}
        is_separate = len(distinct) > 1 or (len(reader.price_columns) > 1 and None not in sums)
        if is_separate:
            self.separate_refs.update(line.ref for line in lines)

        has_shared_rate = not is_separate and any(len(line.rate_sharers) > 1 for line in lines)
        if len(lines) == 1 or has_shared_rate or any(line.couple for line in lines):
            return

        if reader.find(ColumnRole.AMOUNT_DUE):
            prices = [self._compute_price(line, line.cells) for line in lines]
        else:
            totals = sums
            prices = [self._compute_price(line, [""] * len(line.cells)) for line in lines]
        if shares := share_family_total(totals, prices):
            for line, total, share in zip(lines, totals, shares, strict=True):
                self.by_position[line.position] = share
                if total:
                    self.family_totals[line.position] = total

    def _compute_price(self, line: ListedMember, cells: Sequence[str]) -> Decimal:
        """Return the sum of the prices in some cells, completed with the member's usual ones, less discounts."""
        season = self._season
        due = season.dues.get(line.ref)
        if due is None or due.total is None or due.problem:
            return self._reader.deduct(cells, self._reader.add_prices(cells, ZERO, {}))

        member = due.members[due.refs.index(line.ref)]
        (undiscounted,) = remove_discounts([member])
        rate = ZERO
        if member is due.members[0]:
            rate = compute_price(season.prices, None, [replace(undiscounted, activities={}, changes=())])

        activities: dict[int, Decimal] = defaultdict(Decimal)
        for column, name in line.activity_columns:
            activity_id = season.activity_ids.get(name)
            activities[column] += ZERO if activity_id is None else member.activities.get(activity_id, ZERO)
        price = self._reader.add_prices(cells, rate, activities)

        # The club's own rules say which prices a discount leaves alone.
        has_one_discount = line.has_discount and not self._reader.find(ColumnRole.DEDUCTION)
        if has_one_discount and price == compute_price(season.prices, None, [undiscounted]):
            return compute_price(season.prices, None, [member])
        return self._reader.deduct(cells, price)
