"""Parse discounts as people write them in a list."""

import re
from dataclasses import replace
from decimal import Decimal

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.core.money import Currency
from secretariat.features.member_import.amount_cells import is_blank
from secretariat.features.members.rules.discounts import Discount

_DISCOUNT = re.compile(
    r"(?P<before>\D*?)[-−–]?\s*(?P<number>\d[\d\s]*(?:[.,]\d+)?)\s*"
    r"(?P<unit>%|€|euros?\b|eur\b|f ?cfp\b)?(?P<after>.*)",
    re.IGNORECASE,
)

_ONLY_SEASON = re.compile(r"(?:, )?(?P<year>20\d\d)\S* (?:seulement|only)$")  # as the export of members writes it


def parse_discount(cell: str, header: str, currency: Currency) -> Discount | None:
    """Parse « 10 % », « −15 € » or « 50 % (arbitre) »; None for no discount. Raises ``UserError``.

    A bare number is a sum, unless the header has « % » or it is a fraction, as spreadsheets store percentages.
    """
    if is_blank(cell):
        return None

    match = _DISCOUNT.fullmatch(cell)
    reason = f"{match['before']} {match['after']}".strip(" ()-–:,·") if match else ""
    if match is None or (reason and not match["unit"]):  # « 2e enfant » is not 2 €
        raise UserError(N_("Write a percentage or a sum, for example 10 % or 15 €."))

    number = Decimal("".join(match["number"].split()).replace(",", "."))
    if not number:
        return None

    unit = match["unit"]
    is_fraction = not unit and number <= 1
    if is_fraction:
        number *= 100
    if is_fraction or "%" in (unit or header):
        discount = Discount(percent=None if number % 1 else int(number), reason=reason)
    else:
        discount = Discount(amount=number, reason=reason)
    discount.check(currency)

    if season := _ONLY_SEASON.search(reason):
        return replace(discount, reason=reason[: season.start()], year=int(season["year"]))
    return discount
