"""Expenses from a table of the accountant: a label and an amount a line, with its account, budget and year if told."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from decimal import Decimal
from itertools import accumulate
from typing import Any, NamedTuple

from secretariat.base.dates import Tense, parse_date
from secretariat.base.errors import Refusal
from secretariat.base.i18n import N_, _
from secretariat.base.money import Currency, check_amount, parse_amount
from secretariat.base.text import bare, squeeze, words
from secretariat.base.totals import is_likely_total, is_total, speaks_of_total
from secretariat.subsidies.rows import SubsidyRow
from secretariat.subsidies.rules import Nature

_PLANNED = frozenset(words("prévu prévue prévues prévision prévisionnel budget planned"))
_PAID = frozenset(words("payé payée payées réalisé réalisée réalisées réglé paid"))
_AMOUNT = frozenset(words("montant solde amount"))
_UNPAID = frozenset(words("reste restant payer impayé unpaid"))
# All else that the header of an amount may say: any other word may turn its meaning round.
_PLAIN = _AMOUNT | frozenset(
    words(
        "total ht ttc net réel déjà voté initial annuel débit débiteur dépense dépenses charges année exercice "
        "en de des la l au eur euro euros f francs cfp fcfp xpf"
    )
)
# The first that fits a header wins: « Montant prévu » is a budget, « Libellé du compte » a label.
_HEADERS = {
    words("date"): "day",
    _PLANNED: "planned",
    _PAID | _AMOUNT | _UNPAID: "paid",
    words("libellé intitulé dépense poste label expense"): "label",
    words("compte account"): "account",
    words("année exercice year"): "year",
}
_WHEN = re.compile(r"(?P<day>\d\d?[/.]\d\d?[/.]\d{2,4})|\b(?P<first>20\d\d)(?: ?[-/–] ?(?:20)?(?P<last>\d\d))?\b")
_MOST_LINES, _LONGEST_LABEL = 1000, 200
_NO_CHARGES = frozenset("12345789")  # classes of accounts


class ListedExpense(NamedTuple):
    """One line; what its table does not tell is ``None``."""

    label: str
    year: int
    nature: Nature | None
    paid: Decimal | None
    planned: Decimal | None


def listed_expenses(
    headers: Sequence[str], rows: Sequence[Sequence[Any]], subsidy: SubsidyRow, title: str = ""
) -> list[ListedExpense]:
    """Totals, and accounts that are no charges, are left out. Raises ``Refusal``, with the label at fault."""
    keys = _keys(headers)
    dated = [(each, year) for each, key in zip(headers, keys, strict=True) if key for year in _years(each, subsidy)]
    titled = [(title, year) for year in _years(title, subsidy)][:1]
    if len(rows) > _MOST_LINES:
        raise Refusal(N_("This table has more than {most} lines: give the total of each expense."), most=_MOST_LINES)
    found: dict[tuple[str, int], ListedExpense] = {}
    before = ""  # the account of the last line that is no total
    for cells in rows:
        line = {key: squeeze("" if cell is None else str(cell)) for key, cell in zip(keys, cells, strict=False)}
        label, account = line.get("label", "")[:_LONGEST_LABEL], line.get("account", "")
        has_account = len(account.rstrip("0")) > len("60")  # of its own, beyond its class
        if not bare(label):
            if (account or before)[:1] in _NO_CHARGES:
                before = account or before
            elif not speaks_of_total(account):
                _refuse_nameless(line, [] if has_account else list(found.values()), subsidy.currency)
            continue
        if is_total(label) and not has_account:
            continue
        if account[:1] in _NO_CHARGES or (not account and before[:1] in _NO_CHARGES and is_likely_total(label)):
            before = account or before
            continue
        paid, planned = (_amount(label, line.get(key, ""), subsidy.currency) for key in ("paid", "planned"))
        may_sum = speaks_of_total(label) and (not has_account or before.startswith(account.rstrip("0")))
        if may_sum and _is_sum(paid, planned, list(found.values())):
            continue
        if is_likely_total(label) and not has_account:
            said = N_(
                "“{label}” is not the sum of the lines above it. If it is a total, remove its line; if it is an "
                "expense, begin its label with another word."
            )
            raise Refusal(said, label=label)
        before = account
        year = _year(label, [*_own_year(label, line, subsidy), *dated] or titled, subsidy)
        if (bare(label), year) in found:
            raise Refusal(N_("“{label}” stands twice in this table: give its total on one line."), label=label)
        nature = next((each for each in Nature if each.value == account[:2]), None)
        found[bare(label), year] = ListedExpense(label, year, nature, paid, planned)
    if not found:
        raise Refusal(N_("This table holds no expense: choose another file."))
    return list(found.values())


def _keys(headers: Sequence[str]) -> list[str]:
    """What each column holds, nothing for one that is not read."""
    keys, worded = [], [set(words(_WHEN.sub("", each).replace("%", " percent "))) for each in headers]
    tells_paid = any(each & _PAID and each <= _PAID | _PLAIN for each in worded)
    for header, said in zip(headers, worded, strict=True):
        key = next((key for known, key in _HEADERS.items() if said.intersection(known)), "")
        if key == "paid" and said - _PAID == {"le"}:
            key = "day"
        elif tells_paid and said & _UNPAID:
            key = ""
        elif key in ("paid", "planned") and said - _PLAIN - (_PAID if key == "paid" else _PLANNED):
            raise Refusal(
                N_(
                    "The column “{header}” is not understood: name it “Paid” or “Planned” if that is what it "
                    "holds, or else remove it."
                ),
                header=header,
            )
        keys.append("" if key == "day" and key in keys else key)
    told = [key for key in keys if key]
    if "label" not in told or not {"paid", "planned"} & set(told) or len(set(told)) < len(told):
        raise Refusal(
            N_("Give the table one column “Label” and one “Paid”; “Account”, “Planned” and “Year” may follow.")
        )
    return keys


def _years(text: str, subsidy: SubsidyRow) -> Iterator[int]:
    """The financial years that a header speaks of; « 2026-2027 » is one only where it does not end in December."""
    for found in _WHEN.finditer(text):
        year = _year_holding(text, found["day"], subsidy) if found["day"] else int(found["first"])
        yield year
        if found["last"]:
            yield int(f"20{found['last']}") - bool(subsidy.closed_on.month % 12)


def _year_holding(label: str, text: str, subsidy: SubsidyRow) -> int:
    with _about(label):
        day = parse_date(text, Tense.EITHER, subsidy.today, is_whole=True)
    return day.year - (day.month <= subsidy.closed_on.month % 12)


def _own_year(label: str, line: dict[str, str], subsidy: SubsidyRow) -> list[tuple[str, int]]:
    """The year that a line names goes before its day: December's bill is paid in January."""
    if text := line.get("year"):
        return [(_("Year") + " " + text, year) for year in [*_years(text, subsidy)] or [0]]
    return [(text, _year_holding(label, text, subsidy))] if (text := line.get("day")) else []


def _year(label: str, told: Sequence[tuple[str, int]], subsidy: SubsidyRow) -> int:
    """The one year on which all agree that ``told`` one, each with its words."""
    for text, year in told:
        if not subsidy.year_from <= year <= subsidy.year_to:
            said = N_("“{label}”: “{text}” is not of {years}, which this subsidy is for. Correct it, or remove it.")
            raise Refusal(said, label=label, text=text, years=subsidy.years)
        if year != told[0][1]:
            said = N_("“{one}” and “{other}” are not of the same year: import one year at a time.")
            raise Refusal(said, one=told[0][0], other=text)
    if not told and subsidy.year_from != subsidy.year_to:
        raise Refusal(N_("“{label}”: give it a year of this subsidy, in a column “Year”."), label=label)
    return told[0][1] if told else subsidy.year_from


def _is_sum(paid: Decimal | None, planned: Decimal | None, above: Sequence[ListedExpense]) -> bool:
    amounts = ((each.paid if paid else each.planned) or 0 for each in reversed(above))
    return (paid or planned or 0) in (0, *accumulate(amounts))


def _refuse_nameless(line: dict[str, str], above: Sequence[ListedExpense], currency: Currency) -> None:
    """A line without a label is passed over only where it has no amount, or sums up those ``above``."""
    cells = " · ".join(cell for key, cell in line.items() if key and cell)
    paid, planned = (_amount(cells, line.get(key, ""), currency) for key in ("paid", "planned"))
    if not _is_sum(paid, planned, above):
        raise Refusal(N_("The line “{cells}” has an amount but no label: give it one, or remove it."), cells=cells)


@contextmanager
def _about(label: str) -> Iterator[None]:
    try:
        yield
    except Refusal as refusal:
        raise Refusal(N_("“{label}”: {why}"), label=label, why=str(refusal)) from refusal


def _amount(label: str, text: str, currency: Currency) -> Decimal | None:
    with _about(label):
        amount = check_amount(parse_amount(text, currency), currency) if text else None
    if amount is not None and amount < 0:
        said = N_("“{label}” has a minus: take a credit note off its expense; an expense has no sign.")
        raise Refusal(said, label=label)
    return amount
