"""Read the payment on each line of a list, from the columns that have a role about payments.

« Payé », « Montant réglé » and « Date de règlement » are read together, year by year.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from decimal import Decimal
from typing import Any

from secretariat.core.text_normalization import normalize, split_words
from secretariat.features.association.rules import MembershipPeriod
from secretariat.features.dues.importing.understanding.column_years import (
    YEAR_PATTERN,
    ListSeasons,
    find_year_text,
    parse_year_cell,
)
from secretariat.features.dues.importing.understanding.dues_entries import (
    EXEMPT_CHOICE,
    NO_SEASON,
    PAID_CHOICE,
    PAYMENT_CHOICES,
    ParsedDuesEntry,
)
from secretariat.features.dues.importing.understanding.payment_cells import (
    OWED_PATTERN,
    PAID_BY_ANOTHER_PATTERN,
    PaymentCell,
    PaymentCellParser,
    parse_amount_cell,
    parse_means,
)
from secretariat.features.ledger.rules.kinds import ZERO, PaymentMethod
from secretariat.features.member_import.amount_cells import is_blank, is_exemption, is_tick, sum_cell
from secretariat.features.member_import.club_columns import DETAIL_ROLES, ColumnRole
from secretariat.features.member_import.hookspecs import ListedDuesSource
from secretariat.features.member_import.money_titles import mentions_dues
from secretariat.features.members.fields.month_first_dates import has_month_first
from secretariat.importing.cells import SAMPLE_ROW_COUNT
from secretariat.importing.values import ValueAnswers, check_answer, read_choice

_BORN = re.compile(r"\bnee?s? ")
_NOT_DUES = frozenset(("don", "dons", "option", "repas", "tombola"))
_TELLING_ROLES = (ColumnRole.PAYMENT, ColumnRole.PAID_MARK)
_PRICE_ROLES = (ColumnRole.AMOUNT_DUE, ColumnRole.PRICE, ColumnRole.FEE)
_GROUPED_ROLES = (*_TELLING_ROLES, *DETAIL_ROLES, ColumnRole.SEASON, *_PRICE_ROLES)

_Group = Mapping[int, ColumnRole]


class DuesColumns:
    """The columns of a list that tell of payments, grouped by the year in their headers.

    Attributes:
        groups: The roles by position, by the year as written (« 2026 », « 2025-2026 ») or by an empty string.
        telling: The positions of the columns that say whether or how much somebody paid.
    """

    def __init__(
        self,
        source: ListedDuesSource,
        campaigns: Sequence[MembershipPeriod],
        period: MembershipPeriod,
        *,
        is_club: bool,
    ) -> None:
        """Group the columns. ``campaigns`` can take payments, the likeliest first; ``period`` is the list's season."""
        table = source.table
        self._headers = table.headers
        self._year = period.year
        self._roles = dict(source.roles)
        if source.order_columns is not None:
            self._roles[source.order_columns.positions["price"]] = ColumnRole.PAYMENT
        if "ordered_on" in source.keys:
            self._roles[source.keys.index("ordered_on")] = ColumnRole.PAYMENT_DATE
        grouped = {index: role for index, role in sorted(self._roles.items()) if role in _GROUPED_ROLES}

        sample = (row.cells[index] for row in table.rows[:SAMPLE_ROW_COUNT] for index in grouped)
        self.cell_parser = PaymentCellParser(source.today, period.ends_on, has_month_first=has_month_first(sample))
        self._seasons = ListSeasons(source, grouped, campaigns, period, is_club=is_club)

        groups = self._seasons.group_by_year()
        self.groups = {year: group for year, group in groups.items() if _find(group, *_TELLING_ROLES)}
        self.telling = [index for group in self.groups.values() for index in _find(group, *_TELLING_ROLES)]
        self._rates = [index for index, header in enumerate(table.headers) if normalize(header) in ("tarif", "formule")]
        self._subjects = _find(self._roles, ColumnRole.SUBJECT)
        self._payers = _find(self._roles, ColumnRole.PAYER)
        self._references = _find(self._roles, ColumnRole.REFERENCE)

    def list_known_year_columns(self) -> frozenset[int]:
        """Return the positions of the columns about the payments of a year that can take them."""
        groups = [group for year, group in self.groups.items() if self.find_year(year) != NO_SEASON]
        columns = [index for group in groups for index, role in group.items() if role not in _PRICE_ROLES]
        return frozenset((*columns, *self._payers, *self._references) if groups else ())

    def find_year(self, header: str) -> int:
        """Return the starting year of the season that a column is about; ``NO_SEASON`` if it cannot take payments."""
        return self._seasons.resolve_year(header)

    def read_amount(self, cell: str) -> Decimal | None:
        """Return the amount in a cell, or None if it holds anything else."""
        return parse_amount_cell(cell)

    def parse_line(self, cells: Sequence[str], answers: ValueAnswers) -> Iterator[ParsedDuesEntry]:
        """Yield the dues payment or exemption that one imported line reports for each year.

        Raises ``UserError`` if one of the ``answers`` is not among ``PAYMENT_CHOICES``.
        """
        for header_year, group in self.groups.items():
            filled = [index for index, role in group.items() if cells[index] and role not in _PRICE_ROLES]
            values = {index: self._read_cell(index, cells[index]) for index in filled}
            exempt = [index for index in filled if is_exemption(cells[index])]
            unknown = () if exempt else _list_unknown(group, values, cells)

            for index in unknown:
                choice = read_choice(index, cells[index], PAYMENT_CHOICES, answers)
                check_answer(choice, PAYMENT_CHOICES)
                values[index] = PaymentCell(says_paid=choice == PAID_CHOICE) if choice else None
                if choice == EXEMPT_CHOICE:
                    exempt.append(index)

            if exempt:
                year = self.find_year(header_year)
                yield ParsedDuesEntry(
                    columns=tuple(exempt), year=year, is_paid=False, is_exempt=True, unknown_columns=unknown
                )
            elif values:
                entry = self._read_year(cells, header_year, values)
                yield replace(entry, unknown_columns=unknown) if unknown else entry

    def parse_order(self, day: str, method: str, rate: str, amount: Decimal) -> ParsedDuesEntry | None:
        """Return the payment of an online order from its cells; None if the date or the method is not understood."""
        paid_on = self.cell_parser.parse_date_cell(day, require_year=True)
        parsed = parse_means(method).method
        if paid_on is None or parsed is None:
            return None
        if parsed is PaymentMethod.DEBIT:  # the site collects direct debits too
            parsed = PaymentMethod.CARD

        year = self._seasons.resolve_year(_find_named_year([rate]), paid_on)
        return ParsedDuesEntry(columns=(), year=year, is_paid=True, amount=amount, paid_on=paid_on, method=parsed)

    def _read_cell(self, index: int, cell: str) -> PaymentCell | None:
        """Read a filled cell as the role of its column says; None if it is not understood."""
        role = self._roles[index]
        if role is ColumnRole.PAYMENT_DATE:
            day = self.cell_parser.parse_date_cell(cell)
            return PaymentCell(paid_on=day) if day or is_blank(cell) else None
        if role is ColumnRole.CHEQUE_NUMBER and cell.isdecimal() and cell.strip("0"):
            return PaymentCell(method=PaymentMethod.CHEQUE, cheque_number=cell)
        if role is not ColumnRole.PAYMENT and (year := parse_year_cell(cell)):
            return PaymentCell(year=year)

        if is_tick(cell):  # under « Espèces », it also says how
            method = parse_means(self._headers[index]).method
            return PaymentCell(says_paid=role in _TELLING_ROLES or None, method=method)
        if role in _TELLING_ROLES:
            return self.cell_parser.parse_payment_cell(cell, holds_amounts=role is ColumnRole.PAYMENT)
        return PaymentCell() if is_blank(cell) else parse_means(cell, is_means=role is ColumnRole.PAYMENT_METHOD)

    def _read_year(
        self, cells: Sequence[str], header_year: str, values: Mapping[int, PaymentCell | None]
    ) -> ParsedDuesEntry:
        """Return the payment of one line, given what was read in the filled columns of one year."""
        group = self.groups[header_year]
        read = {index: value for index, value in values.items() if value is not None}
        stated = _merge_cells(read.values())
        flags = [value.says_paid for value in read.values() if value.says_paid is not None]
        amount = _sum_amounts(group, read)

        other_subjects = self._list_other_subjects(cells)
        is_paid = not other_subjects and _is_paid(group, values, amount)
        # An amount was received, whatever « Statut » says of the rest.
        ignored = _find(group, ColumnRole.PAID_MARK) if amount else ()
        unclear = other_subjects + [cells[index] for index in values if index not in (*read, *ignored)]
        if not (is_paid or flags or amount is not None):  # a date or a means alone proves nothing
            unclear += [cells[index] for index, value in read.items() if value.paid_on or value.method]

        named_year = _find_named_year([cells[index] for index in (*self._subjects, *self._rates)])
        year = self._seasons.resolve_year(stated.year or named_year or header_year, stated.paid_on)
        if is_paid and amount is None and year != self._year:  # the prices of the list's season are read apart
            amount = next(filter(None, (sum_cell(cells[index]) for index in _find(group, *_PRICE_ROLES))), None)

        return ParsedDuesEntry(
            columns=() if unclear else (*read, *self._payers, *self._references),
            unclear=unclear[0] if unclear else "",
            year=year,
            is_paid=is_paid,
            says_paid=all(flags) if flags else None,
            amount=amount,
            paid_on=stated.paid_on,
            method=stated.method or PaymentMethod.UNKNOWN,
            cheque_number=stated.cheque_number,
            other_means=stated.other_means,
            payer=" ".join(cells[index] for index in self._payers).strip(),
            reference=" ".join(cells[index] for index in self._references).strip(),
        )

    def _list_other_subjects(self, cells: Sequence[str]) -> list[str]:
        """Return the cells which say that a line pays for something else than dues."""
        subjects = [cells[index] for index in self._subjects]
        subjects += [cells[index] for index in self._rates if _NOT_DUES.intersection(split_words(cells[index]))]
        return [subject for subject in subjects if subject and not mentions_dues(subject)]


def _find(roles: _Group, *wanted: ColumnRole) -> list[int]:
    return [index for index, role in roles.items() if role in wanted]


def _merge_cells(values: Iterable[PaymentCell]) -> PaymentCell:
    """Return each fact from the first cell that gives it."""
    merged: dict[str, Any] = {}
    for value in values:
        merged = {name: fact for name, fact in value._asdict().items() if fact} | merged
    return PaymentCell(**merged)


def _find_named_year(texts: Sequence[str]) -> str:
    """Return the year in a text such as « Adhésion 2027 », unless it is one of birth; empty if there is none."""
    dated = [text for text in texts if YEAR_PATTERN.search(text) and not _BORN.search(normalize(text))]
    return find_year_text(*filter(mentions_dues, dated))


def _sum_amounts(group: _Group, read: Mapping[int, PaymentCell]) -> Decimal | None:
    """Return the amount that a line says was received, or None. One under « Payé ? » counts for want of another."""
    for role in _TELLING_ROLES:
        amounts = [value.amount for index, value in read.items() if value.amount is not None and group[index] is role]
        if amounts:
            return sum(amounts, ZERO)
    return None


def _is_paid(group: _Group, values: Mapping[int, PaymentCell | None], amount: Decimal | None) -> bool:
    """Return whether a line shows a payment. Beside an amount received, « non » only means « not in full »."""
    if amount is not None:
        return amount > 0

    telling = {index: value for index, value in values.items() if group[index] in _TELLING_ROLES}
    if None in telling.values() or any(value and value.says_paid is False for value in values.values()):
        return False
    amount_columns = _find(group, ColumnRole.PAYMENT)
    if amount_columns and telling.keys().isdisjoint(amount_columns):
        return any(value and value.says_paid for value in telling.values())
    return bool(telling)


def _list_unknown(group: _Group, values: Mapping[int, PaymentCell | None], cells: Sequence[str]) -> tuple[int, ...]:
    """Return the columns that should say « paid » or « not paid » and say something else, such as « à voir »."""
    has_amount = any(value and value.amount for value in values.values())
    unknown = []
    for index, value in values.items():
        if value is None and group[index] in _TELLING_ROLES and not has_amount:
            text = normalize(cells[index])  # none of the three answers fits an amount with a remark
            if not (OWED_PATTERN.search(text) or PAID_BY_ANOTHER_PATTERN.match(text) or sum_cell(text)):
                unknown.append(index)
    return tuple(unknown)
