"""Read what sets the price of each member of a list: her rate, her activities and her discount."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping, Sequence
from datetime import date
from decimal import Decimal
from functools import cached_property
from itertools import product

from sqlalchemy.orm import Session

from secretariat.core.errors import UserError
from secretariat.core.i18n import _, for_document, pgettext
from secretariat.core.member_kind import MemberKind
from secretariat.core.text_normalization import group_key
from secretariat.features.member_import.activity_cells import find_compound_names, split_activities
from secretariat.features.member_import.amount_cells import is_blank, is_tick, split_priced_name, sum_cell
from secretariat.features.member_import.club_columns import PRICE_ROLES, ColumnRole
from secretariat.features.member_import.commands import ImportMembers
from secretariat.features.member_import.dues_options import ListedOptions
from secretariat.features.member_import.exported_prices import propose_exported_prices
from secretariat.features.member_import.exported_seasons import ExportedCells, load_exported_cells
from secretariat.features.member_import.hookspecs import ListedMember, ListedOrders, ListedPayments, OrderedChoice
from secretariat.features.member_import.import_groups import build_category_finder, load_usual_rate_names
from secretariat.features.member_import.imported_lines import ImportedLines
from secretariat.features.member_import.member_refs import is_saved_ref, is_unsaved_ref
from secretariat.features.member_import.order_columns import OrderColumns
from secretariat.features.member_import.price_proposals import PriceProposals, find_section_prices
from secretariat.features.member_import.rate_matching import (
    ACTIVITY_NAMES_KEY,
    RATE_NAMES_KEY,
    RateMatcher,
    find_rate_by_price,
)
from secretariat.features.member_import.rows import DefaultRateQuestion, RateQuestion
from secretariat.features.member_import.total_rows import find_column_prices
from secretariat.features.member_import.understanding.family_links import FamilyLinks
from secretariat.features.member_import.understanding.matches import MemberImportMatches
from secretariat.features.members.fields.export_headers import get_price_headers
from secretariat.features.members.queries.dues_options import load_rate_names
from secretariat.features.members.rules.members import ENDED
from secretariat.formats.table_types import get_column_title


class LinePriceReader:
    """Put the rates on the drafts and the activities and discounts in ``options``, on construction.

    Attributes:
        rates: The names of rates that the list uses, matched with the association's.
        activities: The same for activities.
        default_rate: The name of the first rate, which stands for a missing one until the user has chosen.
        default_rate_question: Which rate the new members get whose lines give none; None if there is no choice.
        line_activities: The ``(column, name)`` of the activities of each draft.
        unclear_cells: The ``(draft index, column)`` of the activities and discounts that are not understood.
        earlier_joining: By party id, the date of an order that predates the one by which a member joined.
    """

    def __init__(
        self,
        session: Session,
        command: ImportMembers,
        lines: ImportedLines,
        *,
        matches: MemberImportMatches,
        dues: ListedPayments | None,
        orders: OrderColumns,
        options: ListedOptions,
        record_rates: Mapping[int, str],
    ) -> None:
        self._lines = lines
        self._table = lines.table
        self._mapping = lines.mapping
        self._drafts = lines.drafts
        self._refs = lines.refs
        self._matches = matches
        self._dues = dues
        self._orders = orders
        self._options = options
        self._record_rates = record_rates  # by party id
        self._needs_prices = dues is not None and dues.needs_prices

        self._may_set_amounts = command.may_set_amounts
        self._has_rate_column = "category" in lines.mapping.keys
        self._has_persons = command.source.member_kind.has_persons
        self._has_only_persons = command.source.member_kind is MemberKind.PERSONS
        self._club_dues = dues if self._has_only_persons else None  # rates are inferred only for a club of persons

        self._rate_lines: dict[int, int] = {}  # by reference, the line of an order that gives the rate
        self.line_activities: dict[int, list[tuple[int, str]]] = defaultdict(list)
        self.unclear_cells: list[tuple[int, int]] = []
        self.earlier_joining: dict[int, date] = {}

        known_lines = {party_id: lines.get_cells(index) for index, party_id in lines.party_ids.items()}
        self._exported = load_exported_cells(session, lines.table.headers, known_lines, command.answers.year)
        self._drop_exported_rates()

        rate_names = [] if self._needs_prices else list(load_rate_names(session).values())
        self.rates = RateMatcher(session, rate_names, command.answers.rates, RATE_NAMES_KEY)
        activity_names = tuple(dues.activity_amounts) if dues else ()
        self.activities = RateMatcher(session, activity_names, command.answers.activities, ACTIVITY_NAMES_KEY)

        self._read_activities()
        self._read_discounts()
        if dues and dues.orders:
            self._read_orders(dues.orders)

        self._move_rates_to_first_lines()
        find_category = build_category_finder(session)
        _default_id, self.default_rate = find_category("")
        self._read_section_rates()
        self._read_fee_columns()
        unrated = self._resolve_rates()
        self.default_rate_question = self._apply_default_rate(session, unrated, command.answers.default_rate)

    def _drop_exported_rates(self) -> None:
        """Ignore the rate of a known member if it is the one that our own export writes for her."""
        for index, party_id in self._lines.party_ids.items():
            values = self._drafts[index].values
            if party_id in self._exported and values.get("category") == self._exported[party_id].rate:
                del values["category"]

    def _move_rates_to_first_lines(self) -> None:
        """Take the rate off each repeated line, and give it to the member's first line if that has none."""
        for index, first in self._lines.repeats.items():
            if rate := self._drafts[index].values.pop("category", ""):
                self._drafts[first].values.setdefault("category", rate)

    def _read_activities(self) -> None:
        """Read the columns that name activities, and those that stand for one each."""
        roles = self._mapping.roles
        positions = [position for position in roles if roles[position] in (ColumnRole.ACTIVITIES, ColumnRole.ACTIVITY)]
        titles = {position: split_priced_name(self._table.headers[position])[0] for position in positions}
        cells = (row.cells[position] for row in self._table.rows for position in positions)
        compound_names = find_compound_names(filter(None, cells), self.activities.find_name)

        listed: dict[int, set[str]] = defaultdict(set)
        complete_refs = set()
        for position, (index, draft) in product(sorted(positions), enumerate(self._drafts)):
            self._lines.pop_extra(draft, position)
            ref = self._refs.get(self._lines.get_first_index(index))
            cell = self._lines.get_cells(index)[position]
            if ref is None or not cell or cell == self._exported.get(ref, ExportedCells()).activities:
                continue

            written = []
            if roles[position] is ColumnRole.ACTIVITIES:
                written = [cell] if cell in compound_names else split_activities(cell, self.activities.find_name)
                complete_refs.add(ref)
            elif is_tick(cell) or sum_cell(cell):
                written = [titles[position]]
            elif not is_blank(cell) and sum_cell(cell) is None:
                self.unclear_cells.append((index, position))
                draft.add_note(titles[position], cell)
                draft.add_warning(
                    _(
                        "“{text}” in the column “{column}” is not understood. Check the amount due.",
                        text=cell,
                        column=titles[position],
                    )
                )

            names = [self.activities.resolve(name, asks=True) for name in written]
            listed[ref].update(names)
            self.line_activities[index] += [(position, name) for name in names]

        offered = [self.activities.find_name(title) or title for title in titles.values()]
        for ref, taken in listed.items():
            self._options.read_activities(ref, taken, None if ref in complete_refs else offered)

    def _read_discounts(self) -> None:
        for index, position, cell in self._lines.take_cells(ColumnRole.DISCOUNT):
            if cell == self._exported.get(self._refs[index], ExportedCells()).discount:
                continue

            title = get_column_title(self._table, position)
            try:
                self._options.read_discount(self._refs[index], cell, title)
            except UserError as error:
                self.unclear_cells.append((index, position))
                draft = self._drafts[index]
                draft.add_warning(
                    _("{field}: {reason} The value is copied to the notes.", field=title, reason=str(error))
                )
                draft.add_note(title, cell)

    def _read_orders(self, orders: ListedOrders) -> None:
        """Keep the rate only on the lines that set it, and give the members the activities that they ordered."""
        lines = []
        for index, draft in enumerate(self._drafts):
            ref = self._refs.get(self._lines.get_first_index(index))
            if ref is not None:
                couple = frozenset(self._lines.get_couple(index) or ())
                cells = self._lines.get_cells(index)
                lines.append(ListedMember(index, draft.line, cells, ref, draft.values, frozenset(), couple))
        activities = self.activities if self._has_persons else None
        choices = orders.read_choices(lines, self.rates, activities)

        by_ref: dict[int, list[OrderedChoice]] = defaultdict(list)
        for line in lines:
            choice = choices[line.position]
            by_ref[line.ref].append(choice)
            if choice.sets_rate:
                self._rate_lines.setdefault(line.ref, line.position)
            else:
                self._drafts[line.position].values.pop("category", None)
            if line.position in self._lines.repeats and not choice.is_duplicate:
                self._fold_purchase(line.position)

        for ref, member_choices in by_ref.items():
            self._options.read_ordered_choices(ref, member_choices)
            if joined_on := orders.find_earlier_joining(ref):
                self.earlier_joining[ref] = joined_on
        for line in lines:
            if line.ref in self.earlier_joining:
                self._drafts[line.position].values.pop("joined_on", None)

    def _fold_purchase(self, index: int) -> None:
        """Show a member's further purchase as part of her first line, not as a possible duplicate."""
        del self._matches.doubts[index]
        self._matches.folded.add(index)
        self._drafts[index].handling = _("Added to line {line}", line=self._drafts[self._lines.repeats[index]].line)

    def _read_rate_price(self, index: int) -> Decimal | None:
        """Return the amount that a line asks, unless activities or a discount keep it from being that of its rate."""
        ref = self._refs[index]
        if not self._club_dues:
            return None
        if self._orders.is_order_list:
            position = self._rate_lines.get(ref)
            return None if position is None else self._orders.read_amount(self._lines.get_cells(position), "price")

        for position in self._lines.list_positions(ColumnRole.FEE):
            if fee := sum_cell(self._lines.get_cells(index)[position]):
                return fee
        if self._options.activities.get(ref) or ref in self._options.discounted_refs:
            return None
        return self._club_dues.read_price(self._lines.get_cells(index))

    def _read_full_price(self, index: int) -> Decimal | None:
        """Return a line's price before discounts and extras if one column gives it, else the amount that it asks."""
        cells = self._lines.get_cells(index)
        positions = self._lines.list_positions(ColumnRole.PRICE)
        if len(positions) == 1:
            return sum_cell(cells[positions[0]])
        return self._dues.read_price(cells) if self._dues else None

    def _read_section_rates(self) -> None:
        """Give new members the title above their line as a rate, if it is one or if only it explains the prices."""
        if not self._club_dues or self._has_rate_column:
            return

        sections = {index: self._drafts[index].section for index in self._refs if self._drafts[index].section}
        prices = {}
        if self._may_set_amounts and ColumnRole.ACTIVITIES not in self._mapping.roles.values():
            prices = find_section_prices((name, self._read_full_price(index)) for index, name in sections.items())
        needs_rates = not set(prices.values()) <= set(self._club_dues.rate_amounts.values())

        for index, section in sections.items():
            if is_saved_ref(self._refs[index]):
                continue
            is_known_rate = self.rates.find_name(section) in self.rates.names
            if is_known_rate or (needs_rates and section in prices):
                self._drafts[index].values.setdefault("category", section)

    def _read_fee_columns(self) -> None:
        """Give the lines that name no rate the one above their tick or price, or a first one if the club has none."""
        if not self._club_dues or self._orders.is_order_list:
            return

        headers = self._table.headers
        fees = self._lines.list_positions(ColumnRole.FEE)
        needs_rate = False
        if self._may_set_amounts and not self._club_dues.rate_amounts and not self._has_rate_column:
            prices = (self._club_dues.read_price(self._lines.get_cells(index)) for index in self._refs)
            needs_rate = bool(self.line_activities) or any(prices)

        for index in self._refs:
            values = self._drafts[index].values
            for position in fees:
                name = self.rates.find_name(headers[position])
                if name and len(fees) > 1 and not is_blank(self._lines.get_cells(index)[position]):
                    values.setdefault("category", name)
                    self._lines.pop_extra(self._drafts[index], position)
            if needs_rate:
                values.setdefault("category", for_document(pgettext("of a person", "Membership")))

    def list_questions(self, links: FamilyLinks | None) -> tuple[tuple[RateQuestion, ...], tuple[RateQuestion, ...]]:
        """Return the questions on unknown rates and on unknown activities, with the prices that the list suggests."""
        rates = self.rates.list_questions()
        activities = self.activities.list_questions()
        if not (rates or activities) or not self._dues or self._orders.is_order_list:
            return rates, activities

        dues = self._dues
        column_prices = find_column_prices(row.cells for row in self._table.rows)
        proposals = PriceProposals(
            self._table.headers, self._mapping.roles, dues.rate_amounts, dues.activity_amounts, column_prices
        )
        relatives = links.families.group_relatives() if links else None
        for index, ref in self._refs.items():
            cells = self._lines.get_cells(index)
            rate = self._drafts[index].values.get("category") or self.default_rate
            is_partial = ColumnRole.AMOUNT_DUE not in self._mapping.roles.values() and self._has_price_columns
            total = None if is_partial else dues.read_price(cells)
            family = relatives.get(ref) if relatives else frozenset((ref,))
            couple = self._drafts[index].couple if self._drafts[index].is_second else None
            repeats_amounts = couple is not None and couple.own_columns.isdisjoint(self._mapping.roles)
            line_activities = self.line_activities.get(index, ())
            proposals.add_line(cells, rate, total, line_activities, family, repeats_amounts=repeats_amounts)
        rates, activities = proposals.complete(rates, activities)

        rate_header, activity_header = get_price_headers()
        return (
            propose_exported_prices(self._table, rate_header, rates),
            propose_exported_prices(self._table, activity_header, activities),
        )

    @cached_property
    def _has_price_columns(self) -> bool:
        positions = [position for position, role in self._mapping.roles.items() if role in PRICE_ROLES]
        return any(sum_cell(row.cells[position]) for row in self._table.rows for position in positions)

    def _resolve_rates(self) -> list[int]:
        """Give each line the name of its rate, and return the indexes of the newcomers who are left without one."""
        unrated = []
        for index, ref in sorted(self._refs.items()):
            values = self._drafts[index].values
            price = self._read_rate_price(index)
            if not values.get("category") and is_unsaved_ref(ref) and self._club_dues:
                values["category"] = find_rate_by_price(self._club_dues.rate_amounts, price)
            if not values.get("category") and is_unsaved_ref(ref) and values.get("state") not in ENDED:
                unrated.append(index)
                continue

            if not values.get("category") and self._needs_prices:
                values["category"] = self._record_rates.get(ref) or self.default_rate
            if values.get("category"):
                values["category"] = self._resolve_rate(values["category"], price)
        return unrated

    def _resolve_rate(self, cell: str, price: Decimal | None) -> str:
        return self.rates.resolve(cell, asks=self._has_only_persons or self._needs_prices, price=price)

    def _apply_default_rate(
        self, session: Session, unrated: Sequence[int], chosen: str | None
    ) -> DefaultRateQuestion | None:
        """Give the ``chosen`` rate to the drafts that have none. Return the question, unless there is no choice."""
        if not unrated:
            return None

        names = {group_key(name): name for name in load_usual_rate_names(session)}
        existing = set(map(group_key, load_rate_names(session).values()))
        for name in dict.fromkeys(self._drafts[index].values.get("category") for index in self._refs):
            if name and group_key(name) not in existing:
                names.setdefault(group_key(name), name)

        answer = names.get(group_key(chosen)) if chosen else None
        if answer or self._needs_prices:
            for index in unrated:
                rate = self._resolve_rate(answer or self.default_rate, self._read_rate_price(index))
                self._drafts[index].values["category"] = rate
        if len(names) < 2:
            return None
        return DefaultRateQuestion(count=len(unrated), choices=tuple(names.values()), answer=answer)
