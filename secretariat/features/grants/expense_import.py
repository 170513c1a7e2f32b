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


class ImportedExpense(NamedTuple):
    """Hold one expense read from a spreadsheet; missing amounts and dates are None."""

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
    """Take a plain amount as paid if no column says so. Doubt it beside a remainder, and any amount given twice."""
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
    header_years = [
        (header, year) for header, key in zip(headers, keys, strict=True) if key for year in _iter_years(header, grant)
    ]
    title_years = [(title, year) for year in _iter_years(title, grant)][:1]
    if len(rows) > _MAX_LINES:
        raise UserError(
            N_("This table has more than {most} rows. Use one row for the total of each expense."), most=_MAX_LINES
        )
    expenses: dict[tuple[str, int], ImportedExpense] = {}
    previous_account = ""  # from the last line that is not a total
    for cells in rows:
        line = {key: collapse_spaces("" if cell is None else str(cell)) for key, cell in zip(keys, cells, strict=False)}
        label = line.get("label", "")[:_MAX_LABEL_LENGTH]
        account = line.get("account", "")
        has_account = len(account.rstrip("0")) > len("60")  # more specific than a two-digit class
        if not name_key(label):
            if (account or previous_account)[:1] in _NON_EXPENSE_CLASSES:
                previous_account = account or previous_account
            elif not mentions_total(account):
                _check_unlabelled_line(line, [] if has_account else list(expenses.values()), grant.currency)
            continue
        if is_total_label(label) and not has_account:
            continue
        if _is_non_expense(label, account, previous_account):
            previous_account = account or previous_account
            continue
        paid, planned = (_parse_expense_amount(label, line.get(key, ""), grant.currency) for key in ("paid", "planned"))
        may_sum = mentions_total(label) and (not has_account or previous_account.startswith(account.rstrip("0")))
        if may_sum and _is_sum(paid, planned, list(expenses.values())):
            continue
        if is_likely_total(label) and not has_account:
            message = N_(
                "“{label}” is not the sum of the lines above it. If it is a total, remove its line; if it is an "
                "expense, begin its label with another word."
            )
            raise UserError(message, label=label)
        previous_account = account
        year = _resolve_year(label, [*_find_line_years(label, line, grant), *header_years] or title_years, grant)
        if (name_key(label), year) in expenses:
            raise UserError(N_("“{label}” appears twice in this table. Put its total on one row."), label=label)
        on = _parse_day(label, line["day"], grant) if line.get("day") else None
        expenses[name_key(label), year] = ImportedExpense(label, year, account, paid, planned, on)
    if not expenses:
        raise UserError(N_("This table contains no expenses. Choose another file."))
    return list(expenses.values())


def _is_non_expense(label: str, account: str, previous_account: str) -> bool:
    """Return whether a line is in a non-expense account, or is the total of such lines."""
    if account[:1] in _NON_EXPENSE_CLASSES:
        return True
    return not account and previous_account[:1] in _NON_EXPENSE_CLASSES and is_likely_total(label)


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


def _find_line_years(label: str, line: dict[str, str], grant: GrantRow) -> list[tuple[str, int]]:
    """Return (source text, year) pairs for a line.

    The year column takes precedence over the date, because a December bill may be paid in January.
    """
    if text := line.get("year"):
        return [(_("Year") + " " + text, year) for year in [*_iter_years(text, grant)] or [0]]
    return [(text, _parse_financial_year(label, text, grant))] if (text := line.get("day")) else []


def _resolve_year(label: str, candidates: Sequence[tuple[str, int]], grant: GrantRow) -> int:
    """Return the year on which all (source text, year) candidates agree, or raise ``UserError``."""
    for text, year in candidates:
        if not grant.year_from <= year <= grant.year_to:
            message = N_("“{label}”: “{text}” is outside the grant period ({years}). Correct or remove this row.")
            raise UserError(message, label=label, text=text, years=grant.years)
        if year != candidates[0][1]:
            message = N_("“{one}” and “{other}” are in different years. Import one year at a time.")
            raise UserError(message, one=candidates[0][0], other=text)
    if not candidates and grant.year_from != grant.year_to:
        raise UserError(
            N_("Enter the year of “{label}” in a “Year” column. It must be within the grant period."), label=label
        )
    return candidates[0][1] if candidates else grant.year_from


def _is_sum(paid: Decimal | None, planned: Decimal | None, above: Sequence[ImportedExpense]) -> bool:
    amounts = ((expense.paid if paid else expense.planned) or 0 for expense in reversed(above))
    return (paid or planned or 0) in (0, *accumulate(amounts))


def _check_unlabelled_line(line: dict[str, str], above: Sequence[ImportedExpense], currency: Currency) -> None:
    """Raise ``UserError`` if a line without a label has an amount that is not a sum of the lines above."""
    cells = " · ".join(cell for key, cell in line.items() if key and cell)
    paid, planned = (_parse_expense_amount(cells, line.get(key, ""), currency) for key in ("paid", "planned"))
    if not _is_sum(paid, planned, above):
        raise UserError(N_("The row “{cells}” has an amount but no label. Add a label or delete the row."), cells=cells)


@contextmanager
def _prefix_errors(label: str) -> Iterator[None]:
    try:
        yield
    except UserError as error:
        raise UserError(N_("“{label}”: {why}"), label=label, why=str(error)) from error


def _parse_expense_amount(label: str, text: str, currency: Currency) -> Decimal | None:
    with _prefix_errors(label):
        amount = check_amount(parse_amount(text, currency), currency) if text else None
    if amount is not None and amount < 0:
        message = N_(
            "“{label}” has a negative amount. Remove the minus sign or, for a credit note, deduct it from its expense."
        )
        raise UserError(message, label=label)
    return amount
