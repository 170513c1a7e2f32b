"""Find from their cells the columns of a list that hold rates, activities and money."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Sequence
from dataclasses import replace
from decimal import Decimal

from secretariat.core.text_normalization import normalize
from secretariat.core.total_row_detection import mentions_total
from secretariat.features.member_import.activity_cells import split_activities
from secretariat.features.member_import.amount_cells import is_blank, is_tick, split_priced_name, sum_cell
from secretariat.features.member_import.club_columns import ColumnRole
from secretariat.features.member_import.column_mapping import MemberColumnMapping
from secretariat.features.member_import.exported_columns import find_exported_columns
from secretariat.features.member_import.list_kinds import ListKind
from secretariat.features.member_import.money_roles import MoneyRoles
from secretariat.features.member_import.money_titles import is_instalment_title, is_money_title
from secretariat.features.member_import.price_inference import PricedLine, count_explained, infer_prices
from secretariat.features.member_import.rate_keys import build_rate_key
from secretariat.features.member_import.total_rows import find_column_prices, is_summary_row, read_column_totals
from secretariat.features.member_import.understanding.couples import WHOLE_NAME_KEYS
from secretariat.features.members.fields.importable_fields import FIELDS, KEPT_AS_EXTRA
from secretariat.formats.table_reader import ParsedTable
from secretariat.importing.cells import (
    SAMPLE_ROW_COUNT,
    are_mostly,
    compute_share,
    is_label,
    is_paid_word,
    is_person_name_cell,
)

NAME_KEYS = ("last_name", "first_name", *WHOLE_NAME_KEYS)
_NO_FIELD = ("", KEPT_AS_EXTRA)
# The fields whose columns may turn out to hold dues: none, extra information, and those that say so.
_WEAK_KEYS = (*_NO_FIELD, *(field.key for field in FIELDS if field.may_hold_dues))
_CLASS_TITLE = re.compile(r"(?:\d\w* )?(?:cours|activite|atelier|discipline)")
_NO_CLASS_TITLE = re.compile(
    r"certif|medic|sante|image|photo|autoris|pay|paie|regl|solde|a jour|mode|moyen|sexe|banque"
)
_DUES_NAME = re.compile(r"cotisation|adhesion", re.IGNORECASE)
_MAX_NAMES = 40
_MIN_EXPLAINED_SHARE = 0.7


def _build_column_item(position: int, price: Decimal | None = None) -> str:
    """Return the name under which price inference knows a ticked column, or one price written in that column."""
    return f"column {position} {price}" if price else f"column {position}"


class DuesColumnDetector:
    """Complete a mapping that was made from the titles, given the names of the club's rates and activities."""

    def __init__(
        self, table: ParsedTable, mapping: MemberColumnMapping, rates: Collection[str], activities: Collection[str]
    ) -> None:
        self._headers = table.headers
        self._mapping = mapping
        self._rate_keys = set(map(build_rate_key, rates))
        self._activity_keys = set(map(build_rate_key, activities))
        self._exported = find_exported_columns(table)

        self._lines = []
        self._sections = []  # the title above each line
        self._has_bare_names = False
        section = ""
        other_rows = []
        name_positions = [position for position, key in enumerate(mapping.keys) if key in (*NAME_KEYS, "name")]
        for row in table.rows[:SAMPLE_ROW_COUNT]:
            name = " ".join(row.cells[position] for position in name_positions)
            # A member's line may begin with « Cotisation 2026 » too, but not in place of her name.
            is_labelled = not name.strip() or next(filter(None, row.cells)) in name
            is_summary = mentions_total(name) or (is_labelled and is_summary_row(row.cells))
            filled_count = sum(map(bool, row.cells))
            if (name.strip() or not name_positions) and not is_summary and filled_count > 1:
                self._lines.append(row.cells)
                self._sections.append(section)
            elif filled_count == 1:
                section = "".join(row.cells)
                self._has_bare_names |= bool(name.strip())
            else:
                other_rows.append(row.cells)
        self._totals = read_column_totals(other_rows)
        self._prices = find_column_prices(other_rows)

    def detect_money(self, custom_titles: Collection[str], this_year: int) -> MemberColumnMapping:
        """Return the mapping of a list that names no activities, with the roles of its columns about money."""
        positions = [position for position in self._list_free_positions() if self._mapping.keys[position] in _NO_FIELD]
        money = MoneyRoles(self._headers, self._lines, self._mapping, positions, self._totals, custom_titles, this_year)
        return self._rule_out_payments(money.detect({}, takes_activities=False, has_rates=bool(self._rate_keys)))

    def detect(self, custom_titles: Collection[str], this_year: int) -> MemberColumnMapping:
        """Return the mapping of a list of persons with the roles that the cells show, and the columns to ask about."""
        for position in self._list_free_positions():
            self._assign_by_known_names(position)

        positions = self._list_free_positions()
        named = {position: role for position in positions if (role := self._find_named_role(self._headers[position]))}
        money = MoneyRoles(self._headers, self._lines, self._mapping, positions, self._totals, custom_titles, this_year)
        self._mapping = self._rule_out_payments(
            money.detect(named, takes_activities=True, has_rates=bool(self._rate_keys))
        )

        candidates = self._assign_likely_activities(money.price_position)
        for position in sorted(money.summed_positions & candidates.keys()):
            del candidates[position]  # the total proves that it is charged
            if self._is_common_fee(position):
                self._assign(position, ColumnRole.FEE)
        if (fee := self._find_ticked_fee(candidates)) is not None:
            del candidates[fee]
            self._assign(fee, ColumnRole.FEE)

        offered = {position: role for position, role in candidates.items() if position not in self._mapping.figures}
        return replace(self._mapping, activity_candidates=offered)

    def _rule_out_payments(self, mapping: MemberColumnMapping) -> MemberColumnMapping:
        """Return the mapping without its kind if a line only has a name, which may be that of an unpaid member."""
        return replace(mapping, kind=ListKind.CONTACTS) if self._has_bare_names else mapping

    def _find_ticked_fee(self, candidates: Iterable[int]) -> int | None:
        """Return the first column of the row of prices if everybody has it and no other column gives the rate."""
        first = min(self._prices.keys() & set(candidates), default=None)
        if first is None or "category" in self._mapping.keys or ColumnRole.FEE in self._mapping.roles.values():
            return None
        return first if all(is_tick(cells[first]) for cells in self._lines) else None

    def _is_common_fee(self, position: int) -> bool:
        """Return whether everybody pays the same amount on top of the classes, and nothing else gives the rate."""
        roles = self._mapping.roles.values()
        if self._rate_keys or ColumnRole.FEE in roles or ColumnRole.ACTIVITIES not in roles:
            return False
        return len({sum_cell(cells[position]) for cells in self._lines}) == 1

    def _assign(self, position: int, role: ColumnRole | None) -> None:
        self._mapping = self._mapping.with_column(position, KEPT_AS_EXTRA, role=role)

    def _list_cells(self, position: int) -> list[str]:
        return [cells[position] for cells in self._lines if not is_blank(cells[position])]

    def _list_free_positions(self) -> list[int]:
        positions = []
        for position, key in enumerate(self._mapping.keys):
            cells = self._list_cells(position)
            are_mostly_distinct = len(set(cells)) * 3 > len(cells) * 2
            is_identifier = key in ("", "number") and are_mostly_distinct
            if is_money_title(self._headers[position]):  # the title « Pass'Sport » passes for that of a password
                is_identifier = False
            is_taken = position in self._mapping.roles or position in self._exported or position in self._mapping.asked
            is_taken |= position in self._mapping.charter_columns
            if key in _WEAK_KEYS and not (is_identifier or is_taken):
                positions.append(position)
        return positions

    def _is_activity(self, name: str) -> bool:
        return build_rate_key(name) in self._activity_keys

    def _is_rate(self, name: str) -> bool:
        return build_rate_key(name) in self._rate_keys

    def _has_class_title(self, position: int) -> bool:
        return bool(_CLASS_TITLE.match(normalize(self._headers[position])))

    def _find_named_role(self, header: str) -> ColumnRole | None:
        if self._is_activity(header):
            return ColumnRole.ACTIVITY
        # « Cotisation » may be the name of the only rate, and still hold what was paid.
        return ColumnRole.FEE if self._is_rate(header) and not _DUES_NAME.fullmatch(header) else None

    def _assign_by_known_names(self, position: int) -> None:
        """Give its role to a column that names the club's rates or activities, in its cells or above ticks."""
        cells = self._list_cells(position)
        if are_mostly(self._is_rate, cells) and "category" not in self._mapping.keys:
            self._mapping = self._mapping.with_column(position, "category")
        if self._mapping.keys[position] == "category" and are_mostly(self._is_rate, cells):
            return

        names = [name for cell in cells for name in split_activities(cell, self._is_activity)]
        if compute_share(self._is_activity, names) >= 1 / 2:
            self._assign(position, ColumnRole.ACTIVITIES)
        elif are_mostly(is_tick, cells) and (role := self._find_named_role(self._headers[position])):
            self._assign(position, role)

    def _assign_likely_activities(self, price_position: int | None) -> dict[int, ColumnRole]:
        """Assign the columns that evidently hold new activities, and return all those that may, by position."""
        candidates = {}
        for position in self._list_free_positions():
            if self._mapping.keys[position] == KEPT_AS_EXTRA and (role := self._guess_role(position)):
                candidates[position] = role

        likely = self._find_priced_columns(candidates, price_position)
        for position, role in candidates.items():
            is_titled = price_position is not None and self._has_class_title(position)
            _name, header_price = split_priced_name(self._headers[position])
            if position in likely or position in self._prices or is_titled or header_price:
                self._assign(position, role)

        # Beside a column that names the club's own activities, only the assigned candidates are offered.
        roles = self._mapping.roles
        has_known_column = any(
            role is ColumnRole.ACTIVITIES and position not in candidates for position, role in roles.items()
        )
        if has_known_column:
            candidates = {position: role for position, role in candidates.items() if position in roles}
        for position, role in roles.items():
            if role is ColumnRole.ACTIVITY and not self._is_activity(self._headers[position]):
                candidates[position] = role
        return dict(sorted(candidates.items()))

    def _guess_role(self, position: int) -> ColumnRole | None:
        cells = self._list_cells(position)
        title = normalize(self._headers[position])
        if _NO_CLASS_TITLE.search(title) or are_mostly(_DUES_NAME.match, cells) or any(map(is_paid_word, cells)):
            return None
        if are_mostly(is_tick, cells):
            is_paid_mark = _DUES_NAME.match(title) or is_instalment_title(title) or not any(map(str.isalpha, title))
            return None if is_paid_mark else ColumnRole.ACTIVITY

        if not title and len(cells) * 2 < len(self._lines):  # remarks in the margin
            return None

        names = [build_rate_key(name) for cell in cells for name in split_activities(cell, self._is_activity)]
        are_repeated = 1 < len(set(names)) <= min(len(names) * 2 / 3, _MAX_NAMES)
        are_labels = are_mostly(is_label, cells) and not are_mostly(is_person_name_cell, cells)
        return ColumnRole.ACTIVITIES if are_labels and (are_repeated or self._has_class_title(position)) else None

    def _find_priced_columns(self, candidates: dict[int, ColumnRole], price_position: int | None) -> set[int]:
        """Return the candidates without which the amounts of the list cannot be explained."""
        if price_position is None or not candidates or len(candidates) > _MAX_NAMES:
            return set()

        # Drop each column that explains nothing, trying those titled like a class last.
        priced = dict(candidates)
        best = self._score_columns(priced, price_position)
        for position in sorted(candidates, key=self._has_class_title):
            others = {other: role for other, role in priced.items() if other != position}
            score = self._score_columns(others, price_position)
            is_dropped_on_tie = score > 0 or candidates[position] is ColumnRole.ACTIVITIES
            if score > best or (score == best and is_dropped_on_tie):
                priced = others
                best = score
        if not best:
            return set()

        # Where everybody takes a class, the price of one of them passes for that of the rate.
        has_ticks = ColumnRole.ACTIVITY in priced.values()
        for position, role in candidates.items():
            if has_ticks and role is ColumnRole.ACTIVITY and position not in priced:
                _lines, prices = self._solve_prices(priced | {position: role}, price_position)
                if prices.get(_build_column_item(position), 0) > 0:
                    priced[position] = role

        # Ticks that lower the price mark a discount.
        _lines, prices = self._solve_prices(priced, price_position)
        return {position for position in priced if prices.get(_build_column_item(position), 0) >= 0}

    def _score_columns(self, candidates: dict[int, ColumnRole], price_position: int) -> int:
        """Count the lines that prices explain, less one for each price; zero if too many lines are left."""
        lines, prices = self._solve_prices(candidates, price_position)
        explained = count_explained(lines, prices)
        return max(explained - len(prices), 0) if explained >= len(lines) * _MIN_EXPLAINED_SHARE else 0

    def _solve_prices(
        self, candidates: dict[int, ColumnRole], price_position: int
    ) -> tuple[list[PricedLine], dict[str, Decimal]]:
        roles = {**self._mapping.roles, **candidates}
        lines = []
        for cells, section in zip(self._lines, self._sections, strict=True):
            if amount := sum_cell(cells[price_position]):
                lines += self._build_priced_lines(cells, section, roles, amount)

        items = sorted({item for line in lines for item in line.items})
        return lines, infer_prices(lines, items)

    def _build_priced_lines(
        self, cells: Sequence[str], section: str, roles: dict[int, ColumnRole], amount: Decimal
    ) -> list[PricedLine]:
        """Return what a line takes for its amount; nothing if it has a discount."""
        keys = self._mapping.keys
        rate = build_rate_key(cells[keys.index("category")]) if "category" in keys else section
        # The space sorts the rate first, so that it is the first price taken to be zero.
        items = {f" {rate}"}

        for position, role in roles.items():
            cell = cells[position]
            if is_blank(cell):
                continue
            if role in (ColumnRole.DISCOUNT, ColumnRole.DEDUCTION):
                return []
            if role is ColumnRole.ACTIVITIES:
                items.update(f"name {build_rate_key(name)}" for name in split_activities(cell, self._is_activity))
            elif role in (ColumnRole.ACTIVITY, ColumnRole.FEE):
                items.add(_build_column_item(position, sum_cell(cell)))
        return [PricedLine(frozenset(items), amount)]
