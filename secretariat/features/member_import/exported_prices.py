"""Write the season's prices in the full export's list of members, and read them back in a new association.

The amounts of that list cannot give them: a household's whole due is on one of its lines.
"""

from collections.abc import Sequence
from dataclasses import replace
from decimal import Decimal

from secretariat.core.i18n import _, document_language
from secretariat.features.member_import.amount_cells import sum_cell
from secretariat.features.member_import.rate_keys import build_rate_key
from secretariat.features.member_import.rows import RateQuestion
from secretariat.formats.table_reader import ParsedTable


@document_language()
def format_exported_price(
    name: str, amount: Decimal, *, is_per_household: bool = False, is_supplement: bool = False
) -> str:
    """Return a price as one line of a cell: « Famille : 60,00 par famille »."""
    text = f"{name} : " + f"{amount:.2f}".replace(".", ",")
    if is_supplement:
        return text + " " + _("supplement")
    return text + " " + _("per household") if is_per_household else text


@document_language()
def propose_exported_prices(
    table: ParsedTable, header: str, questions: Sequence[RateQuestion]
) -> tuple[RateQuestion, ...]:
    """Return the questions with the prices of the column ``header``; unchanged where the table gives none."""
    if header not in table.headers:
        return tuple(questions)

    position = table.headers.index(header)
    prices = {}
    for row in table.rows:
        for line in row.cells[position].splitlines():
            name, _separator, price = line.rpartition(" : ")
            prices[build_rate_key(name)] = price

    proposals = []
    for question in questions:
        price = prices.get(build_rate_key(question.name), "")
        if (amount := sum_cell(price.removesuffix(_("supplement")))) is not None:
            is_per_household = price.endswith((_("per household"), "par foyer"))  # the wording of earlier exports
            question = replace(
                question,
                proposed_amount=amount,
                has_varying_price=False,
                is_per_household=is_per_household,
                is_supplement=price.endswith(_("supplement")),
            )
        proposals.append(question)
    return tuple(proposals)
