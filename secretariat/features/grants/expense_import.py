"""Parse expenses from an accountant's spreadsheet: label and amount, optionally account, budget and year."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from datetime import date
from decimal import Decimal
from itertools import accumulate
from typing import Any, NamedTuple

from secretariat.core.date_parsing import DateTense, parse_date
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.money import Currency, check_amount, parse_amount
from secretariat.core.text_normalization import collapse_spaces, name_key
from secretariat.core.total_row_detection import is_likely_total, is_total_label, mentions_total
from secretariat.features.grants.rows import GrantRow
from secretariat.features.grants.rules import find_grant_year
from secretariat.importing.columns import ImportColumn
from secretariat.importing.fields import ImportField
from secretariat.importing.proposal import ColumnProposal, PointedColumns, propose_columns

# The only other words allowed in an amount's header: an unknown word could reverse its meaning.
_NEUTRAL_WORDS = (
    "montant solde amount total ht ttc net reel deja vote initial annuel debit debiteur depense charges annee exercice "
    "eur euro f francs cfp fcfp xpf"
)


def _build_amount_field(key: str, title: str, *headers: str) -> ImportField:
    # The last header is never met: it makes the matcher accept the neutral words beside the others.
    return ImportField(key=key, title=title, headers=(*headers, f"{headers[0]} {_NEUTRAL_WORDS}"))


EXPENSE_FIELDS = (
    ImportField(
        key="label",
        title=N_("Label"),
        headers=("libelle", "libelle du compte", "intitule", "intitule du compte", "depense", "poste", "expense"),
    ),
    _build_amount_field("paid", N_("Amount paid"), "paye", "payee", "realise", "realisee", "regle", "paid"),
    _build_amount_field(
        "planned", N_("Planned amount"), "prevu", "prevue", "prevision", "previsionnel", "budget", "planned"
    ),
    ImportField(key="account", title=N_("Account number"), headers=("compte", "account")),
    ImportField(key="day", title=N_("Date"), headers=("date", "paye le", "payee le", "regle le", "date de paiement")),
    ImportField(key="year", title=N_("Year"), headers=("annee", "exercice", "year")),
)
# Columns that are recognised only to decide which one holds the amount paid.
_HINTS = (
    _build_amount_field("amount", N_("Amount"), "montant", "solde", "amount"),
    _build_amount_field("unpaid", N_("Left to pay"), "reste a payer", "reste", "restant", "impaye", "unpaid"),
)
_DATE_OR_YEAR = re.compile(
    r"(?P<day>\d\d?[/.]\d\d?[/.]\d{2,4})|\b(?P<first>20\d\d)(?: ?[-/–] ?(?:20)?(?P<last>\d\d))?\b"
)
_MAX_LINES = 1000
_MAX_LABEL_LENGTH = 200
_NON_EXPENSE_CLASSES = frozenset("12345789")  # first digit of the account number
_UNREADABLE_YEAR = 0  # outside any grant's period, so that it is refused


class _YearMention(NamedTuple):
    text: str
    year: int


class ImportedExpense(NamedTuple):
    """Hold one expense read from a spreadsheet, with its financial year; missing amounts and dates are None."""

    label: str
    year: int
    ledger_number: str
    paid: Decimal | None
    planned: Decimal | None
    on: date | None = None


def propose_expense_columns(headers: Sequence[str], rows: Sequence[Sequence[Any]]) -> ColumnProposal:
    """Match the columns of a table of expenses."""
    texts = [["" if cell is None else str(cell) for cell in cells] for cells in rows[:_MAX_LINES]]
    return propose_columns(headers, texts, EXPENSE_FIELDS, _HINTS, _choose_paid_column)


def _choose_paid_column(columns: list[ImportColumn]) -> None:
    """Take a plain amount as the amount paid, if no column is named so.

    It is doubtful beside a column of what is left to pay, and so is any kind of amount that has several columns.
    """
    keys = [column.key for column in columns]
    for column in columns:
        if column.key in ("paid", "planned", "amount") and keys.count(column.key) > 1:
            column.is_doubtful = True
        if column.key == "amount" and "paid" not in keys:
            column.key = "paid"
            column.is_doubtful = column.is_doubtful or "unpaid" in keys


def parse_expense_table(
    headers: Sequence[str],
    rows: Sequence[Sequence[Any]],
    grant: GrantRow,
    title: str = "",
    pointed: PointedColumns | None = None,
) -> list[ImportedExpense]:
    """Parse spreadsheet rows into expenses, skipping totals and non-expense accounts.

    Raises ``UnclearColumnsError``, or ``UserError`` naming the faulty line.
    """
    proposal = propose_expense_columns(headers, rows).point_at(pointed or {})
    keys = proposal.require(["label"], ["paid", "planned"], sure=["paid", "planned"])

    header_years = []
    for header, key in zip(headers, keys, strict=True):
        if key:
            header_years += [_YearMention(header, year) for year in _iter_years(header, grant)]
    title_years = [_YearMention(title, year) for year in _iter_years(title, grant)][:1]

    if len(rows) > _MAX_LINES:
        raise UserError(
            N_("This table has more than {most} rows. Use one row for the total of each expense."), most=_MAX_LINES
        )

    reader = _ExpenseReader(grant, header_years, title_years)
    for cells in rows:
        texts = (collapse_spaces("" if cell is None else str(cell)) for cell in cells)
        reader.read_line(dict(zip(keys, texts, strict=False)))
    if not reader.expenses:
        raise UserError(N_("This table contains no expenses. Choose another file."))
    return reader.expenses


class _ExpenseReader:
    """Collect the expenses of a table from the top, since a total is recognised by the lines above it."""

    def __init__(
        self, grant: GrantRow, header_years: Sequence[_YearMention], title_years: Sequence[_YearMention]
    ) -> None:
        self.expenses: list[ImportedExpense] = []
        self._grant = grant
        self._header_years = header_years
        self._title_years = title_years
        self._seen: set[tuple[str, int]] = set()  # (key of the label, year)
        self._previous_account = ""  # from the last line that is not a total

    def read_line(self, line: dict[str, str]) -> None:
        """Add the expense of a line, given by field key, unless it is a total or no expense. Raises ``UserError``."""
        label = line.get("label", "")[:_MAX_LABEL_LENGTH]
        account = line.get("account", "")
        if not name_key(label):
            self._skip_unlabelled_line(line, account)
            return
        if is_total_label(label) and not _is_specific_account(account):
            return
        if _is_non_expense(label, account, self._previous_account):
            self._remember_account(account)
            return

        paid, planned = _parse_amounts(label, line, self._grant.currency)
        if self._is_total(label, account, paid, planned):
            return
        self._previous_account = account

        mentions = [*_find_line_years(label, line, self._grant), *self._header_years] or self._title_years
        year = _resolve_year(label, mentions, self._grant)
        if (name_key(label), year) in self._seen:
            raise UserError(N_("“{label}” appears twice in this table. Put its total on one row."), label=label)
        self._seen.add((name_key(label), year))

        on = _parse_day(label, line["day"], self._grant) if line.get("day") else None
        self.expenses.append(ImportedExpense(label, year, account, paid, planned, on))

    def _remember_account(self, account: str) -> None:
        if account:
            self._previous_account = account

    def _skip_unlabelled_line(self, line: dict[str, str], account: str) -> None:
        if _is_non_expense_account(account or self._previous_account):
            self._remember_account(account)
        elif not mentions_total(account):
            above = [] if _is_specific_account(account) else self.expenses
            _check_unlabelled_line(line, above, self._grant.currency)

    def _is_total(self, label: str, account: str, paid: Decimal | None, planned: Decimal | None) -> bool:
        """Return whether a line sums up those above it. Raises ``UserError`` if only its label says so."""
        has_account = _is_specific_account(account)
        may_sum = not has_account or self._previous_account.startswith(account.rstrip("0"))
        if mentions_total(label) and may_sum and _is_sum(paid, planned, self.expenses):
            return True

        if is_likely_total(label) and not has_account:
            message = N_(
                "“{label}” is not the sum of the lines above it. If it is a total, remove its line; if it is an "
                "expense, begin its label with another word."
            )
            raise UserError(message, label=label)
        return False


def _is_specific_account(account: str) -> bool:
    """Return whether an account number says more than its two-digit class."""
    return len(account.rstrip("0")) > len("60")


def _is_non_expense_account(account: str) -> bool:
    return account[:1] in _NON_EXPENSE_CLASSES


def _is_non_expense(label: str, account: str, previous_account: str) -> bool:
    """Return whether a line is in a non-expense account, or is the total of such lines."""
    if account:
        return _is_non_expense_account(account)
    return _is_non_expense_account(previous_account) and is_likely_total(label)


def _iter_years(text: str, grant: GrantRow) -> Iterator[int]:
    """Yield the financial years mentioned in a text.

    « 2026-2027 » is a single year only if the financial year spans both.
    """
    for match in _DATE_OR_YEAR.finditer(text):
        year = _parse_financial_year(text, match["day"], grant) if match["day"] else int(match["first"])
        yield year
        if match["last"]:
            yield find_grant_year(grant.financial_years, grant.year_from, date(int(f"20{match['last']}"), 1, 1))


def _parse_day(label: str, text: str, grant: GrantRow) -> date:
    with _prefix_errors(label):
        return parse_date(text, DateTense.EITHER, grant.today, require_year=True)


def _parse_financial_year(label: str, text: str, grant: GrantRow) -> int:
    day = _parse_day(label, text, grant)
    return find_grant_year(grant.financial_years, grant.year_from, day)


def _find_line_years(label: str, line: dict[str, str], grant: GrantRow) -> list[_YearMention]:
    """Return the financial years that a line mentions.

    The year column takes precedence over the date, because a December bill may be paid in January.
    """
    if text := line.get("year"):
        years = list(_iter_years(text, grant)) or [_UNREADABLE_YEAR]
        return [_YearMention(_("Year") + " " + text, year) for year in years]
    if text := line.get("day"):
        return [_YearMention(text, _parse_financial_year(label, text, grant))]
    return []


def _resolve_year(label: str, mentions: Sequence[_YearMention], grant: GrantRow) -> int:
    """Return the year on which all mentions agree, or else the grant's only year. Raises ``UserError``."""
    if not mentions:
        if grant.year_from != grant.year_to:
            raise UserError(
                N_("Enter the year of “{label}” in a “Year” column. It must be within the grant period."), label=label
            )
        return grant.year_from

    first = mentions[0]
    for text, year in mentions:
        if not grant.year_from <= year <= grant.year_to:
            message = N_("“{label}”: “{text}” is outside the grant period ({years}). Correct or remove this row.")
            raise UserError(message, label=label, text=text, years=grant.years)
        if year != first.year:
            message = N_("“{one}” and “{other}” are in different years. Import one year at a time.")
            raise UserError(message, one=first.text, other=text)
    return first.year


def _is_sum(paid: Decimal | None, planned: Decimal | None, above: Sequence[ImportedExpense]) -> bool:
    """Return whether a line has no amount, or the sum of the last lines above: as paid, or else as planned."""
    if paid:
        return paid in accumulate(expense.paid or 0 for expense in reversed(above))
    return not planned or planned in accumulate(expense.planned or 0 for expense in reversed(above))


def _check_unlabelled_line(line: dict[str, str], above: Sequence[ImportedExpense], currency: Currency) -> None:
    """Raise ``UserError`` if a line without a label has an amount that is not a sum of the lines above."""
    cells = " · ".join(cell for key, cell in line.items() if key and cell)
    paid, planned = _parse_amounts(cells, line, currency)
    if not _is_sum(paid, planned, above):
        raise UserError(N_("The row “{cells}” has an amount but no label. Add a label or delete the row."), cells=cells)


@contextmanager
def _prefix_errors(label: str) -> Iterator[None]:
    try:
        yield
    except UserError as error:
        raise UserError(N_("“{label}”: {why}"), label=label, why=str(error)) from error


def _parse_amounts(label: str, line: dict[str, str], currency: Currency) -> tuple[Decimal | None, Decimal | None]:
    """Return the amounts paid and planned of a line."""
    paid = _parse_expense_amount(label, line.get("paid", ""), currency)
    planned = _parse_expense_amount(label, line.get("planned", ""), currency)
    return paid, planned


def _parse_expense_amount(label: str, text: str, currency: Currency) -> Decimal | None:
    with _prefix_errors(label):
        amount = check_amount(parse_amount(text, currency), currency) if text else None
    if amount is not None and amount < 0:
        message = N_(
            "“{label}” has a negative amount. Remove the minus sign or, for a credit note, deduct it from its expense."
        )
        raise UserError(message, label=label)
    return amount
