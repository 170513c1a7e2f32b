"""Group the dues columns of an imported member list by year, and read the payments on each line.

« Cotisation 2026 », « Payé », « Montant réglé » and « Date de règlement » are read together, year by year.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from datetime import date, timedelta
from decimal import Decimal
from functools import partial

from secretariat.core.i18n import _
from secretariat.core.money import Currency
from secretariat.core.text_normalization import normalize
from secretariat.features.association.rules import MembershipPeriod
from secretariat.features.dues.importing.understanding.column_years import (
    YEAR_PATTERN,
    find_title_year,
    find_year_text,
    get_year_span,
    infer_column_years,
)
from secretariat.features.dues.importing.understanding.dues_column_detection import (
    DuesColumn,
    PaymentColumnDetector,
    mentions_dues,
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
    ChequeNumberCell,
    OtherMeansCell,
    PaymentCellParser,
    is_exemption,
    parse_method_cell,
)
from secretariat.features.dues.importing.understanding.payment_evidence import (
    ColumnValues,
    accept_partial_payment,
    claims_payment,
    compute_paid_amount,
    flatten_values,
    has_proof,
    select_evidence,
    select_proof_columns,
)
from secretariat.features.ledger.rules.kinds import ZERO, PaymentMethod
from secretariat.features.members.fields.importable_fields import KEPT_AS_EXTRA
from secretariat.features.members.fields.month_first_dates import has_month_first
from secretariat.formats.header_detection import split_header_words
from secretariat.formats.table_reader import ParsedTable
from secretariat.importing.cells import SAMPLE_ROW_COUNT
from secretariat.importing.values import ValueAnswers, check_answer, read_choice

_SUBJECTS = ("objet", "libelle", "motif", "designation")
_BORN = re.compile(r"\bnee?s? ")
_NOT_DUES = frozenset(("don", "dons", "option", "repas", "tombola"))
_RETURNED = re.compile(r"rejet|rembourse|annule|refuse|echoue|impaye|sans provision")
EARLY_RENEWAL = timedelta(days=122)  # clubs take the next season's dues from the spring on
_NAMED_EARLY_RENEWAL = timedelta(days=184)


class DuesColumns:
    """Detect and parse the dues columns of an imported list, grouped by the year in their headers."""

    def __init__(
        self,
        table: ParsedTable,
        keys: Sequence[str],
        campaigns: Sequence[MembershipPeriod],
        currency: Currency,
        today: date,
        club_year: MembershipPeriod | None = None,
        named_year: MembershipPeriod | None = None,
        paid_columns: Collection[int] = (),
    ) -> None:
        """Detect the columns.

        Args:
            campaigns: The years that can take payments, the likeliest first.
            club_year: The running year of an association of persons, whose list is about it unless it says otherwise.
            named_year: The season that the user named. It outranks the title of the list, not a column's own year.
            paid_columns: The positions that are known to hold money received, whatever their title.
        """
        self._campaigns = campaigns
        self._today = today
        self._club_year = club_year
        self._named_year = named_year
        self._title_year = ""
        if named_year is None:
            self._title_year = find_title_year(table, allow_short_years=club_year is not None)
        self._is_order_list = "ordered_on" in keys

        lines = [row.cells for row in table.rows[:SAMPLE_ROW_COUNT]]
        extra_indexes = [index for index, key in enumerate(keys) if key in (KEPT_AS_EXTRA, "ordered_on")]
        self.cell_parser = PaymentCellParser(
            currency,
            today,
            has_month_first=has_month_first(cells[index] for cells in lines for index in extra_indexes),
            is_club=club_year is not None,
        )

        detector = PaymentColumnDetector(self.cell_parser, club_year, is_order_list=self._is_order_list)
        columns = detector.detect(table.headers, keys, lines, paid_columns)
        self._named_years = {find_year_text(header) for header, _column in columns} - {""}
        self.groups = self._group_by_year(columns, lines)
        """Columns by the year as written (« 2026 », « 2025-2026 »), or by an empty string."""

        self.ambiguous: list[int] = []
        """Positions of the amounts that may be asked or paid, and are therefore not read."""
        for year, group in list(self.groups.items()):
            if self.find_year(year) != NO_SEASON and self._is_ambiguous(group, lines, paid_columns):
                del self.groups[year]
                self.ambiguous += [column.index for column in group if column.shows_payment]

        self.telling = [index for group in self.groups.values() for index in _list_payment_indicators(group)]
        """Positions of the columns that indicate a payment."""

        self._subject = _find_subject_column(table.headers, lines)
        self._rates = [index for index, header in enumerate(table.headers) if normalize(header) in ("tarif", "formule")]
        self._remarks = [index for index, key in enumerate(keys) if key == "notes" and club_year is None]

    def _group_by_year(
        self, columns: Sequence[tuple[str, DuesColumn]], lines: Sequence[Sequence[str]]
    ) -> dict[str, list[DuesColumn]]:
        """Group the columns by their year as written, without the years for which none shows a payment."""
        years = self._favour_club_year(columns, infer_column_years([header for header, _column in columns]))
        columns_by_year: dict[str, list[DuesColumn]] = {}
        for year, (_header, column) in zip(years, columns, strict=True):
            columns_by_year.setdefault(year, []).append(column)

        groups = {}
        for year, group in columns_by_year.items():
            if any(column.shows_payment for column in group):
                groups[year] = _promote_amounts_with_gaps(group, lines) if self._club_year else group
        return groups

    def _is_ambiguous(
        self, group: Sequence[DuesColumn], lines: Sequence[Sequence[str]], paid_columns: Collection[int]
    ) -> bool:
        """Return whether a year's columns give mostly bare amounts, with no date, means or word of payment."""
        if self._is_order_list:
            return False
        if any(column.is_proof or column.is_balance or column.index in paid_columns for column in group):
            return False

        amount_count = 0
        sign_count = 0
        for column in group:
            for cells in lines:
                value = column.read(cells[column.index]) if cells[column.index] else None
                if isinstance(value, Decimal):
                    amount_count += 1
                elif value and not _is_year(value):
                    sign_count += 1
        return sign_count * 2 < amount_count

    def _favour_club_year(self, columns: Sequence[tuple[str, DuesColumn]], years: list[str]) -> list[str]:
        """Return the year of each column, moving « Mode » or « Payé » from last year's column to the running year."""
        if self._club_year is None or not self._named_years:
            return years

        running = self._club_year.year
        running_text = next((text for text in years if text and self._resolve_year(text, None) == running), "")
        headers = [normalize(header) for header, _column in columns]
        unnamed = {
            header: column
            for header, (_header, column) in zip(headers, columns, strict=True)
            if not YEAR_PATTERN.search(header) and headers.count(header) == 1
        }

        if not running_text:
            is_titled = bool(self._title_year) and self._resolve_year(self._title_year, None) == running
            has_amounts = any({"montant", "cotisation"} & set(split_header_words(header)) for header in unnamed)
            has_named_proof = any(column.is_proof for header, column in columns if YEAR_PATTERN.search(header))
            shows_payment = any(column.shows_payment and not column.is_method for column in unnamed.values())
            if not (shows_payment and (is_titled or has_amounts or has_named_proof)):
                return years
        return [running_text if header in unnamed else year for header, year in zip(headers, years, strict=True)]

    def list_known_year_columns(self) -> frozenset[int]:
        """Return the positions of the columns about a year that can take payments."""
        groups = (group for year, group in self.groups.items() if self._find_group_year(year) != NO_SEASON)
        return frozenset(column.index for group in groups for column in group)

    def find_year(self, header: str) -> int:
        """Return the starting year of the season that a column is about; ``NO_SEASON`` if it cannot take payments."""
        return self._resolve_year(header if YEAR_PATTERN.search(header) else self._title_year, None)

    def _find_group_year(self, year_text: str) -> int:
        """Return the starting year of the season of one of the ``groups``; the list's title stands in for no text."""
        return self._resolve_year(year_text or self._title_year, None)

    def read_amount(self, cell: str) -> Decimal | None:
        """Return the amount in a cell, or None if it holds anything else."""
        if cell == "0":
            return ZERO
        value = self.cell_parser.parse_flag_or_amount(cell) if cell else None
        return value if isinstance(value, Decimal) else None

    def read_price(self, cells: Sequence[str]) -> Decimal | None:
        """Return the amount asked on a line, if another column tells whether it was paid."""
        for year, group in self.groups.items():
            if self._find_group_year(year) != NO_SEASON and any(column.is_proof for column in group):
                return _read_first_price(group, cells)
        return None

    def parse_line(self, cells: Sequence[str], answers: ValueAnswers) -> Iterator[ParsedDuesEntry]:
        """Yield the dues payment or exemption that one imported line reports for each year.

        Raises ``UserError`` if one of the ``answers`` is not among ``PAYMENT_CHOICES``.
        """
        for header_year, columns in self.groups.items():
            filled = [column for column in columns if cells[column.index]]
            exempt = [column.index for column in filled if is_exemption(cells[column.index])]
            unknown = [column.index for column in filled if not exempt and self._is_unknown(column, cells)]
            choices = {index: read_choice(index, cells[index], PAYMENT_CHOICES, answers) for index in unknown}
            for choice in choices.values():
                check_answer(choice, PAYMENT_CHOICES)

            exempt += [index for index in unknown if choices[index] == EXEMPT_CHOICE]
            if exempt:
                year = self._find_group_year(header_year)
                entry = ParsedDuesEntry(columns=tuple(exempt), year=year, is_paid=False, is_exempt=True)
                yield replace(entry, unknown_columns=tuple(unknown))
                continue

            explained = []
            for column in columns:
                if choices.get(column.index):
                    explained.append(replace(column, read=partial(_return_value, choices[column.index] == PAID_CHOICE)))
                else:
                    explained.append(column)
            payment = self._read_year(cells, header_year, explained)
            if payment is not None:
                yield replace(payment, unknown_columns=tuple(unknown)) if unknown else payment

    def parse_order(self, day: str, method: str, rate: str, amount: Decimal) -> ParsedDuesEntry | None:
        """Return the payment of an online order from its cells; None if the date or the method is not understood."""
        paid_on = self.cell_parser.parse_payment_date(day)
        parsed = parse_method_cell(method)
        if paid_on is None or not isinstance(parsed, PaymentMethod) or parsed is PaymentMethod.UNKNOWN:
            return None
        if parsed is PaymentMethod.DEBIT:  # the site collects direct debits too
            parsed = PaymentMethod.CARD

        names_year = mentions_dues(rate) and YEAR_PATTERN.search(rate) and not _BORN.search(normalize(rate))
        year = self._resolve_year(rate if names_year else self._title_year, paid_on)
        return ParsedDuesEntry(columns=(), year=year, is_paid=True, amount=amount, paid_on=paid_on, method=parsed)

    def _is_unknown(self, column: DuesColumn, cells: Sequence[str]) -> bool:
        """Return whether a cell that should say « paid » or « not paid » says something else, such as « à voir »."""
        cell = cells[column.index]
        if (
            column.read != self.cell_parser.parse_payment_cell
            or not column.shows_payment
            or column.read(cell) is not None
        ):
            return False
        text = normalize(cell)  # none of the three answers fits an amount with a remark
        return not (OWED_PATTERN.search(text) or PAID_BY_ANOTHER_PATTERN.match(text) or any(map(str.isdecimal, text)))

    def _read_year(
        self, cells: Sequence[str], header_year: str, columns: Sequence[DuesColumn]
    ) -> ParsedDuesEntry | None:
        """Read the payment of one line from the columns of one year; return ``None`` if they hold nothing."""
        proofs = select_proof_columns(columns)
        parsed = [(column, column.read(cells[column.index])) for column in columns if cells[column.index]]
        year, doubts = self._find_year_and_doubts(cells, parsed, header_year, proofs)
        parsed = [(column, value) for column, value in parsed if not column.is_discount]
        unreadable = self._find_unreadable_columns(parsed)
        unclear = doubts + [cells[column.index] for column in unreadable]

        parsed = flatten_values(parsed)
        evidence = select_evidence(parsed, proofs)
        if not evidence and not unclear:
            return None
        if not has_proof(evidence, proofs):
            unclear += [cells[column.index] for column, _value in evidence if column.is_method]

        amount = compute_paid_amount(parsed, evidence, proofs)

        # « exonéré » or « 15 (étudiant) » beside « oui »: something was paid, nobody knows how much.
        is_amount_unknown = amount is None and bool(unclear) and self._has_unreadable_price(parsed)
        if amount:
            evidence = accept_partial_payment(cells, evidence, proofs, amount)
        is_denied = bool(doubts) or is_amount_unknown or self._is_contradicted(evidence, unreadable)
        is_paid = claims_payment(cells, columns, evidence, proofs) and not is_denied and (amount is None or amount > 0)
        entry = self._build_payment(evidence, year, amount, unclear, is_paid=is_paid)

        statuses = [value for column, value in parsed if column.shows_payment and not column.is_part]
        flags = [value for value in statuses if isinstance(value, bool)]
        texts = [cells[column.index] for column, value in parsed if not value]
        returned = next((text for text in texts if _RETURNED.search(normalize(text))), "")
        return replace(entry, says_paid=all(flags) if flags else None, returned=returned)

    def _find_unreadable_columns(self, parsed: ColumnValues) -> list[DuesColumn]:
        """Return the payment and date columns whose cell was not understood."""
        return [
            column
            for column, value in parsed
            if value is None and (column.shows_payment or column.read == self.cell_parser.parse_date_cell)
        ]

    def _has_unreadable_price(self, parsed: ColumnValues) -> bool:
        """Return whether a column of amounts asked has a cell that was not understood."""
        return any(
            value is None
            for column, value in parsed
            if not column.is_proof and column.read == self.cell_parser.parse_payment_cell
        )

    def _is_contradicted(self, evidence: ColumnValues, unreadable: Sequence[DuesColumn]) -> bool:
        """Return whether a cell says « non », or a proof of payment other than a date was not understood."""
        has_unreadable_proof = any(
            column.is_proof and column.read != self.cell_parser.parse_date_cell for column in unreadable
        )
        return has_unreadable_proof or any(value is False for _column, value in evidence)

    def _build_payment(
        self,
        evidence: ColumnValues,
        default_year: str,
        amount: Decimal | None,
        unclear: Sequence[str],
        *,
        is_paid: bool,
    ) -> ParsedDuesEntry:
        """Build the result for one year, with the first date, year, method and cheque number in ``evidence``."""
        values = [value for _column, value in evidence]
        paid_on = next((value for value in values if isinstance(value, date)), None)
        year = next((value for value in values if _is_year(value)), default_year)
        return ParsedDuesEntry(
            columns=() if unclear else tuple(column.index for column, _value in evidence),
            unclear=unclear[0] if unclear else "",
            year=self._resolve_year(str(year) or self._title_year, paid_on),
            is_paid=is_paid,
            amount=amount,
            paid_on=paid_on,
            method=next((value for value in values if isinstance(value, PaymentMethod)), PaymentMethod.UNKNOWN),
            cheque_number=next((str(value) for value in values if isinstance(value, ChequeNumberCell)), ""),
            other_means=next((str(value) for value in values if isinstance(value, OtherMeansCell)), ""),
        )

    def _find_year_and_doubts(
        self,
        cells: Sequence[str],
        parsed: Sequence[tuple[DuesColumn, object]],
        year: str,
        proofs: Sequence[DuesColumn],
    ) -> tuple[str, list[str]]:
        """Return the year named on a line, and the texts suggesting that it is not a dues payment."""
        subject = cells[self._subject] if self._subject is not None else ""
        doubts = [subject] if subject and not mentions_dues(subject) else []

        rates = [cells[index] for index in self._rates]
        doubts += [
            rate for rate in rates if _NOT_DUES.intersection(split_header_words(rate)) and not mentions_dues(rate)
        ]

        if not any(isinstance(value, Decimal) for column, value in parsed if column in proofs):
            # Nobody knows whether a price is the one before a reduction or after it.
            doubts += [
                _("reduction: {amount}", amount=cells[column.index])
                for column, discount in parsed
                if column.is_discount and discount
            ]

        if not proofs:  # an amount alone may only be the amount requested
            doubts += [cells[index] for index in self._remarks if OWED_PATTERN.search(normalize(cells[index]))]

        texts = [subject, *filter(mentions_dues, rates)]
        named_year = find_year_text(*(text for text in texts if not _BORN.search(normalize(text))))
        return named_year or year, doubts

    def _resolve_year(self, year_text: str, paid_on: date | None) -> int:
        """Return the campaign year from the text, else the payment date, else today; ``NO_SEASON`` if none matches."""
        campaigns = self._campaigns
        club = self._club_year

        if match := YEAR_PATTERN.search(year_text):
            first = int(match["start"])
            last = int(match["end"] or 0)
            if last:
                return next(
                    (campaign.year for campaign in campaigns if get_year_span(campaign) == (first, last)), NO_SEASON
                )
            year = next((campaign.year for campaign in campaigns if campaign.year == first), NO_SEASON)
            if year == NO_SEASON and club is not None and first == club.ends_on.year:
                # Federations name a season after the year in which it ends.
                has_own_column = any(text.startswith(str(club.year)) for text in self._named_years)
                return NO_SEASON if has_own_column else club.year
            return year

        named = self._named_year
        if named is not None and (paid_on is None or paid_on >= named.starts_on - _NAMED_EARLY_RENEWAL):
            return named.year
        if club is not None and (paid_on is None or paid_on >= club.starts_on - EARLY_RENEWAL):
            return club.year

        if paid_on:
            return next(
                (campaign.year for campaign in campaigns if campaign.starts_on <= paid_on <= campaign.ends_on),
                NO_SEASON,
            )
        return next((campaign.year for campaign in campaigns if campaign.starts_on <= self._today), NO_SEASON)


def _return_value(value: object, _cell: str) -> object:
    return value


def _is_year(value: object) -> bool:
    """Return whether a parsed value is a year. Only a plain string is: a cheque number is a subclass of ``str``."""
    return type(value) is str


def _list_payment_indicators(group: Sequence[DuesColumn]) -> list[int]:
    """Return the positions of a year's columns that show a payment; those of methods only if there is no other."""
    showing = [column for column in group if column.shows_payment]
    preferred = [column for column in showing if not column.is_method]
    return [column.index for column in preferred or showing]


def _find_subject_column(headers: Sequence[str], lines: Sequence[Sequence[str]]) -> int | None:
    """Return the column that gives the purpose of each line of a cash journal (dues, a meal, a gift), or None."""
    for index, header in enumerate(headers):
        if normalize(header) in _SUBJECTS and any(mentions_dues(cells[index]) for cells in lines):
            return index
    return None


def _read_first_price(group: Sequence[DuesColumn], cells: Sequence[str]) -> Decimal | None:
    """Return the first amount of a line that is neither a proof of payment, a balance nor a discount."""
    for column in group:
        if column.is_proof or column.is_balance or column.is_discount or not cells[column.index]:
            continue
        value = column.read(cells[column.index])
        if isinstance(value, Decimal):
            return value
    return None


def _promote_amounts_with_gaps(group: list[DuesColumn], lines: Sequence[Sequence[str]]) -> list[DuesColumn]:
    """Read « Cotisation » as money received if it is left blank for those who have not paid, as a price is not."""
    amounts = [column for column in group if column.shows_payment and not column.is_proof]
    proofs = [column for column in group if column.is_proof]
    if len(amounts) != 1 or not proofs or any(column.is_part or column.is_balance for column in group):
        return group
    (amount_column,) = amounts

    member_lines = [cells for cells in lines if sum(map(bool, cells)) > 2]
    for column in proofs:
        if not column.is_method and _has_flag_or_amount(column, member_lines):
            return group

    unproven = [cells[amount_column.index] for cells in member_lines if not any(cells[proof.index] for proof in proofs)]
    blank_count = sum(not (cell and amount_column.read(cell)) for cell in unproven)
    if not blank_count or blank_count * 2 < len(unproven):
        return group
    return [replace(column, is_proof=True) if column is amount_column else column for column in group]


def _has_flag_or_amount(column: DuesColumn, lines: Sequence[Sequence[str]]) -> bool:
    return any(isinstance(column.read(cells[column.index]), bool | Decimal) for cells in lines if cells[column.index])
