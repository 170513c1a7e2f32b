"""Expenses from a table of the accountant: a label and an amount a line, with its account, budget and year if told."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal
from itertools import accumulate
from typing import Any, NamedTuple

from secretariat.base.errors import Refusal
from secretariat.base.i18n import N_
from secretariat.base.money import Currency, check_amount, parse_amount
from secretariat.base.text import bare, squeeze, words
from secretariat.base.totals import is_likely_total, is_total, speaks_of_total
from secretariat.subsidies.rows import SubsidyRow
from secretariat.subsidies.rules import Nature

# The first that fits a header wins: « Montant prévu » is a budget, « Libellé du compte » a label.
_HEADERS = {
    "prevu prevision previsionnel budget planned": "planned", "libelle intitule depense poste label expense": "label",
    "compte account": "account", "annee exercice year": "year", "paye realise montant solde paid amount": "paid",
}  # fmt: skip
_MOST_LINES, _LONGEST_LABEL = 1000, 200
_NO_CHARGES = frozenset("12345789")  # classes of accounts


class ListedExpense(NamedTuple):
    """One line; what its table does not tell is ``None``."""

    label: str
    year: int
    nature: Nature | None
    paid: Decimal | None
    planned: Decimal | None


def listed_expenses(headers: Sequence[str], rows: Sequence[Sequence[Any]], subsidy: SubsidyRow) -> list[ListedExpense]:
    """Totals, and accounts that are no charges, are left out. Raises ``Refusal``, with the label at fault."""
    keys = [next((key for known, key in _HEADERS.items() if set(words(each)) & set(known.split())), "")
            for each in headers]
    told = [key for key in keys if key]
    if "label" not in told or not {"paid", "planned"} & set(told) or len(set(told)) < len(told):
        said = N_("Give the table one column “Label” and one “Paid”; “Account”, “Planned” and “Year” may follow.")
        raise Refusal(said)
    if len(rows) > _MOST_LINES:
        raise Refusal(N_("This table has more than {most} lines: give the total of each expense."), most=_MOST_LINES)
    found: dict[tuple[str, int], ListedExpense] = {}
    before = ""  # the account of the last line that is no total
    for cells in rows:
        line = {key: squeeze("" if cell is None else str(cell)) for key, cell in zip(keys, cells, strict=False)}
        label, account = line.get("label", "")[:_LONGEST_LABEL], line.get("account", "")
        has_account = len(account.rstrip("0")) > len("60")  # of its own, beyond its class
        if not bare(label) or (is_total(label) and not has_account):
            continue
        if account[:1] in _NO_CHARGES or (not account and before[:1] in _NO_CHARGES and is_likely_total(label)):
            before = account or before
            continue
        paid, planned = (_amount(label, line.get(key, ""), subsidy.currency) for key in ("paid", "planned"))
        if speaks_of_total(label) and (not has_account or before.startswith(account.rstrip("0"))):
            above = ((each.paid if paid else each.planned) or 0 for each in reversed(found.values()))
            if (paid or planned or 0) in (0, *accumulate(above)):
                continue
        if is_likely_total(label) and not has_account:
            said = N_("“{label}” is not the sum of the lines above it. If it is a total, remove its line; if it is an "
                      "expense, begin its label with another word.")
            raise Refusal(said, label=label)
        before = account
        year = line.get("year") or str(subsidy.year_from) * (subsidy.year_from == subsidy.year_to)
        if year not in map(str, range(subsidy.year_from, subsidy.year_to + 1)):
            raise Refusal(N_("“{label}”: give it a year of this subsidy, in a column “Year”."), label=label)
        if (bare(label), int(year)) in found:
            raise Refusal(N_("“{label}” stands twice in this table: give its total on one line."), label=label)
        nature = next((each for each in Nature if each.value == account[:2]), None)
        found[bare(label), int(year)] = ListedExpense(label, int(year), nature, paid, planned)
    if not found:
        raise Refusal(N_("This table holds no expense: choose another file."))
    return list(found.values())


def _amount(label: str, text: str, currency: Currency) -> Decimal | None:
    try:
        amount = check_amount(parse_amount(text, currency), currency) if text else None
    except Refusal as refusal:
        raise Refusal(N_("“{label}”: {why}"), label=label, why=str(refusal)) from refusal
    if amount is not None and amount < 0:
        said = N_("“{label}” has a minus: take a credit note off its expense; an expense has no sign.")
        raise Refusal(said, label=label)
    return amount
