"""Give a role to every column of a list that tells of money, and propose what kind of list it is."""

import re
from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from decimal import Decimal
from itertools import permutations

from secretariat.core.text_normalization import normalize
from secretariat.features.member_import.amount_cells import is_blank
from secretariat.features.member_import.club_columns import DETAIL_ROLES, DUE_ROLES, PAID_ROLES, ColumnRole
from secretariat.features.member_import.column_mapping import MemberColumnMapping
from secretariat.features.member_import.list_kinds import ListKind
from secretariat.features.member_import.money_columns import MoneyColumn, MoneyColumnDetector, read_amount_column
from secretariat.features.member_import.money_titles import TitleHint, is_dues_title, is_payment_status_column
from secretariat.features.member_import.payment_details import (
    DATE_CELL,
    MEANS_CELL,
    find_numbered_role,
    find_payer_role,
    find_worded_role,
)
from secretariat.features.members.fields.importable_fields import KEPT_AS_EXTRA
from secretariat.importing.cells import DITTO_MARKS, are_mostly

_YEAR = re.compile(r" ?\b(?:20)?(?P<start>[23]\d)(?P<end> ?[-/–] ?(?:20)?[23]\d)?\b(?! ?(?:€|ans|h))")
_FIRST_PART = re.compile(r"acompte|arrhes|\d")
_MAX_UNPAID_SHARE = 0.1
_NO_FIELD = ("", KEPT_AS_EXTRA)
_MEMBER_ID_KEYS = ("number", "email")
_PAYMENT_DETAIL_KEYS = ("notes", "ordered_on")
_PAYMENT_LIST_KEYS = (*_NO_FIELD, *_MEMBER_ID_KEYS, *_PAYMENT_DETAIL_KEYS, "civility")


class MoneyRoles:
    """The detector of the columns about money among the free ``positions`` of a mapping.

    Attributes:
        price_position: After ``detect``, the column that best shows what the activities of a line cost.
        summed_positions: After ``detect``, the columns that another one adds up.
    """

    def __init__(
        self,
        headers: Sequence[str],
        lines: Sequence[Sequence[str]],
        mapping: MemberColumnMapping,
        positions: Collection[int],
        totals: Mapping[int, Decimal],
        custom_titles: Collection[str],
        this_year: int,
    ) -> None:
        self._headers = headers
        self._lines = lines
        self._mapping = mapping
        self._positions = positions
        self._totals = totals
        self._custom_titles = set(map(normalize, custom_titles))
        self._this_year = this_year
        self._amounts: list[MoneyColumn] = []
        self._worded: dict[int, ColumnRole] = {}
        self.price_position: int | None = None
        self.summed_positions: set[int] = set()

    def detect(
        self, named_roles: Mapping[int, ColumnRole], *, takes_activities: bool, has_rates: bool
    ) -> MemberColumnMapping:
        """Return the completed mapping. ``named_roles`` are those of the columns titled with a rate or an activity.

        ``has_rates`` says that the association has rates of its own, with which a balance can be compared.
        """
        discounts = {position: role for position, role in self._mapping.roles.items() if role is ColumnRole.DISCOUNT}
        for position in sorted((*self._positions, *discounts)):
            self._add_column(position, named_roles.get(position))
        self._read_marks()

        later_positions = _find_later_years(self._headers, [column.position for column in self._amounts])
        current = [column for column in self._amounts if column.position not in later_positions]
        detector = MoneyColumnDetector(current, self._lines, self._worded | discounts, self._totals)
        self.price_position = detector.price_position
        self.summed_positions = {column.position for column in current if column.is_summed}

        earlier = [column for column in self._amounts if column.position in later_positions]
        self._amounts = [column for column in detector.columns if column.position not in discounts]
        for column in self._amounts:
            if column.role in (ColumnRole.ACTIVITY, ColumnRole.FEE) and not takes_activities:
                column.role = ColumnRole.PRICE
            is_owed = has_rates and column.title.startswith("rest")  # a lone « Solde » may be a last payment
            if column.role is ColumnRole.BALANCE and not (self._has_prices or is_owed):
                column.role = None

        self._read_dates()
        is_payment_list = self._is_payment_list()
        self._read_details(is_payment_list=is_payment_list)
        proposed = set()
        if (lone := self._get_lone_amount()) and (is_payment_list or "ordered_on" in self._mapping.keys):
            lone.role = ColumnRole.PAYMENT
            proposed = {lone.position} if is_payment_list else set()

        roles = {column.position: column.role for column in self._amounts}
        for column in earlier:
            is_paid = column.hint is TitleHint.PAID
            roles[column.position] = column.role if is_paid else roles.get(later_positions[column.position])
        return self._build_mapping(roles, proposed, is_payment_list=is_payment_list)

    @property
    def _has_prices(self) -> bool:
        has_amounts = any(column.role in (*DUE_ROLES, None) for column in self._amounts)
        return has_amounts or "category" in self._mapping.keys or bool(self._mapping.roles)

    def _list_cells(self, position: int) -> list[str]:
        return [cells[position] for cells in self._lines if cells[position] and cells[position] not in DITTO_MARKS]

    def _list_filled_rows(self, position: int) -> set[int]:
        return {row for row, cells in enumerate(self._lines) if not is_blank(cells[position])}

    def _find_worded(self, *roles: ColumnRole) -> list[int]:
        return [position for role in roles for position, found in self._worded.items() if found is role]

    def _is_bare_date(self, position: int) -> bool:
        """Return whether a column of dates has a title such as « Date » or « Le », which does not say of what."""
        is_date = self._worded[position] is ColumnRole.PAYMENT_DATE
        return is_date and not re.search(TitleHint.PAID.value, normalize(self._headers[position]))

    def _add_column(self, position: int, named_role: ColumnRole | None) -> None:
        header = self._headers[position]
        cells = self._list_cells(position)
        if not cells or position in self._mapping.custom_columns:
            return

        role = find_numbered_role(header, [cell for cell in cells if not is_blank(cell)], self._this_year)
        if role is None and not is_payment_status_column(header, cells):
            column = read_amount_column(position, header, [line[position] for line in self._lines], named_role)
            if column is not None:
                if column.hint is not TitleHint.NONE or normalize(header) not in self._custom_titles:
                    self._amounts.append(column)
                return

        role = role or find_worded_role(header, cells)
        # « Date d'adhésion » and « Adhésion : 2019 » keep their field.
        is_free = self._mapping.keys[position] in _NO_FIELD or is_payment_status_column(header, cells)
        if role and is_free and position in self._positions:
            self._worded[position] = role

    def _read_marks(self) -> None:
        """Decide which columns of words tell who paid, given whether amounts do."""
        paid = [column for column in self._amounts if column.hint in (TitleHint.PAID, TitleHint.PART)]
        for position in self._find_worded(ColumnRole.PAID_MARK):
            if paid and are_mostly(MEANS_CELL.match, self._list_cells(position)):
                self._worded[position] = ColumnRole.PAYMENT_METHOD
            elif paid and self._headers[position].casefold().startswith("soldé"):
                del self._worded[position]

    def _read_dates(self) -> None:
        """Take the dates of payment as telling who paid, unless amounts do or may."""
        roles = [column.role for column in self._amounts]
        if self._find_worded(ColumnRole.PAID_MARK) or not set(roles).isdisjoint(PAID_ROLES):
            return
        if None in roles and len(roles) > 1:
            return

        for position in self._find_worded(ColumnRole.PAYMENT_DATE):
            if self._is_bare_date(position):
                continue
            # Amounts that are only written where a payment has a date are those payments, not prices.
            # A remark such as « relancé le 12/03 » is no date.
            lone = self._get_lone_amount()
            dated_rows = {row for row, cells in enumerate(self._lines) if DATE_CELL.fullmatch(cells[position])}
            if lone and self._list_filled_rows(lone.position) <= dated_rows:
                lone.role = ColumnRole.PAYMENT
            else:
                self._worded[position] = ColumnRole.PAID_MARK
            return

    def _get_lone_amount(self) -> MoneyColumn | None:
        """Return the only column of amounts, if it has no role and a title such as « Montant » or « Cotisation »."""
        if len(self._amounts) != 1 or self._amounts[0].role is not None:
            return None
        (column,) = self._amounts
        names_dues = column.title.startswith("montant") or is_dues_title(column.title)
        is_price = column.hint in (TitleHint.PRICE, TitleHint.FEE)
        return column if column.hint is TitleHint.TOTAL or (is_price and names_dues) else None

    def _is_payment_list(self) -> bool:
        """Return whether every line is one sum with its date or means, and says nothing else of a member."""
        if len(self._amounts) != 1 or self._find_worded(ColumnRole.PAID_MARK) or self._mapping.roles:
            return False
        (column,) = self._amounts
        are_names = all(key in _PAYMENT_LIST_KEYS or key.endswith("name") for key in self._mapping.keys)
        if not are_names or len(self._list_filled_rows(column.position)) < len(self._lines):
            return False
        if column.role is ColumnRole.PAYMENT:
            return bool(self._find_worded(*DETAIL_ROLES))
        is_received = column.role is ColumnRole.INSTALMENT and column.hint is TitleHint.PART
        is_whole = is_received and not _FIRST_PART.search(column.title)
        return bool((is_whole or self._get_lone_amount()) and self._find_worded(ColumnRole.PAYMENT_DATE))

    def _read_details(self, *, is_payment_list: bool) -> None:
        """Keep the details that have a payment to describe, and find who made it."""
        paid = [column.position for column in self._amounts if column.role not in DUE_ROLES or len(self._amounts) == 1]
        paid += self._find_worded(ColumnRole.PAID_MARK, ColumnRole.INSTALMENT)
        paid_rows = {row for row, cells in enumerate(self._lines) if any(cells[position] for position in paid)}

        for position in self._find_worded(ColumnRole.PAYMENT_DATE):
            # A bare « Date » is that of the enrolment if it comes first, or if lines that say nothing else have one.
            rows = self._list_filled_rows(position)
            is_early = position < min(paid, default=position + 1) and len(self._amounts) != 1
            if self._is_bare_date(position) and (is_early or len(rows - paid_rows) > len(rows) * _MAX_UNPAID_SHARE):
                del self._worded[position]
        if not (self._amounts or paid):
            self._worded = {position: role for position, role in self._worded.items() if role is ColumnRole.DEDUCTION}

        if is_payment_list or any(column.role is ColumnRole.PAYMENT for column in self._amounts):
            for position, key in enumerate(self._mapping.keys):
                role = find_payer_role(self._headers[position], self._list_cells(position))
                is_free = key in _NO_FIELD and position not in self._mapping.roles and position not in paid
                if role and (is_free or (is_payment_list and key == "number")):
                    self._worded[position] = role

    def _build_mapping(
        self, amount_roles: Mapping[int, ColumnRole | None], proposed: set[int], *, is_payment_list: bool
    ) -> MemberColumnMapping:
        mapping = self._mapping
        for position, role in {**self._worded, **amount_roles}.items():
            mapping = mapping.with_column(position, KEPT_AS_EXTRA, role=role)

        asked = proposed | {position for position, role in amount_roles.items() if role is None}
        if not any(role in PAID_ROLES for position, role in mapping.roles.items() if position not in asked):
            # If the amounts turn out to be due, the user is asked whether a date or a means shows who has paid.
            details = [position for position in self._find_worded(*DETAIL_ROLES) if not self._is_bare_date(position)]
            asked.update(details[:1])

        kind = ListKind.PAYMENTS if is_payment_list else ListKind.CONTACTS
        return replace(mapping, figures=frozenset(amount_roles), asked=frozenset(asked), kind=kind)


def _find_later_years(headers: Sequence[str], positions: Sequence[int]) -> dict[int, int]:
    """Return for each column of an earlier year the column that has the same title with a later year, or with none."""
    years = {position: _YEAR.search(headers[position]) for position in positions}
    starts = {position: year["start"] if year else "99" for position, year in years.items()}

    later_positions = {}
    for position, other in permutations(sorted(positions, key=starts.__getitem__), 2):
        is_same_title = _YEAR.sub("", headers[position]) == _YEAR.sub("", headers[other])
        are_seasons = all(year and year["end"] for year in (years[position], years[other]))
        if starts[position] < starts[other] and (is_same_title or (are_seasons and position not in later_positions)):
            later_positions[position] = other
    return later_positions
