"""Tell which columns of a participant list hold sums or counts, and which of them have a title with one meaning."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from decimal import Decimal

from secretariat.core.errors import UserError
from secretariat.core.text_normalization import split_words
from secretariat.features.events.rules.participant_import.count_values import find_count
from secretariat.features.events.rules.participant_import.fields import ParticipantColumn
from secretariat.features.events.rules.participant_import.payment_values import find_titled_method
from secretariat.features.events.rules.participant_import.place_columns import is_group_title
from secretariat.features.events.rules.tickets import EventPrices
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.member_import.money_titles import has_other_subject, is_instalment_title, mentions_dues
from secretariat.formats.cell_readers import read_amount
from secretariat.importing.cells import is_phone
from secretariat.importing.headers import normalize_header

_LABEL_TITLE = re.compile(
    r"\b(?:age|annee|code|cp|departement|id|numero|phone|portable|postal|table|tel|telephone|zip)\b|^n(?:o|um)?\b"
)
_COUNTING_TITLE = re.compile(r"\b(?:nombre|nbre?|nb|combien|personnes?|places?|montant|prix|participation|tarif)\b")
_MONEY_TITLE = re.compile(
    r"^(?!n(?:o|um|umero)?\b|code\b|date\b).*\b(?:acomptes?|arrhes|dons?|encaissee?s?|montant|paiements?|payee?s?"
    r"|recue?s?|reglee?s?|reglements?|solde|somme|total|versee?s?|versements?)\b(?! n(?:o|um|umero)?$)"
)
_SUM_WITH_WORDS = re.compile(r"\d{1,4}(?:[.,]\d\d?)? ?(?:€|[^\W\d])\D*")
_CODE = re.compile(r"0\d+|\d{7,}")
_MAX_PLACES_PER_PAYMENT = 20
_CLEAR_TITLES = {
    ParticipantColumn.TOTAL: re.compile(r"(?:prix|montant|total|somme)?(?:apayer|aregler|due?)|pricetopay|amountdue"),
    ParticipantColumn.QUANTITY: re.compile(r"(?:nombre|nbre?|nb)?(?:de?)?(?:personnes|pers|places|participants)"),
    ParticipantColumn.BALANCE: re.compile(r"reste(?:du|apayer|aregler)?|lefttopay"),
    ParticipantColumn.PAID: re.compile(r"(?:montant|total|somme)(?:paye|regle|recu|verse|encaisse)e?"),
}
_SUM_TITLE = re.compile(r"(?:total|montant|somme|amount|montanttotal|prixtotal)(?:ttc)?")
_PRICE_TITLE = re.compile(r"(?:prix|price|tarif|prixunitaire)(?:ttc)?")


def find_figure(cell: str, decimal_mark: str = "") -> Decimal | None:
    """Return the sum or the count in a cell; None if it is empty or holds something else."""
    try:
        return read_amount(cell, decimal_mark)
    except UserError:
        count = find_count(cell)
        return None if count is None else Decimal(count)


def is_money_title(header: str) -> bool:
    return bool(_MONEY_TITLE.search(" ".join(split_words(header))))


def has_sums(header: str, cells: Sequence[str]) -> bool:
    """Return whether a column has a sum of money, whatever its other cells: « 35 € », or « 35 chq » under « Reçu »."""
    if is_money_title(header):
        return any(find_figure(cell) or _SUM_WITH_WORDS.fullmatch(cell) for cell in set(cells))
    return any("€" in cell and find_figure(cell) for cell in set(cells))


def are_labels(header: str, cells: Sequence[str], *, is_first: bool) -> bool:
    """Return whether a column of numbers holds what nobody adds up, such as ages, postcodes or line numbers."""
    title = " ".join(split_words(header))
    if _COUNTING_TITLE.search(title):
        return False
    if is_first and list(map(find_figure, cells)) == list(range(1, len(cells) + 1)):
        return True
    return bool(_LABEL_TITLE.search(title)) or all(_CODE.fullmatch(cell) or is_phone(cell) for cell in cells)


def are_ticks(cells: Iterable[str]) -> bool:
    """Return whether a column of payments has only ones and zeros, which are then no amounts."""
    return {"1"} <= set(cells) <= {"", "0", "1"}


def is_means_column(header: str, cells: Sequence[str], prices: EventPrices) -> bool:
    """Return whether a column holds what was received by one means, as « Chèque » does in a list of members.

    Figures that are far from the event's prices may count cheques, or be their numbers.
    """
    is_for_something_else = has_other_subject(" ".join(split_words(header))) or mentions_dues(header)
    if is_for_something_else or not is_instalment_title(header):
        return False
    if find_titled_method(header) in (None, PaymentMethod.DEBIT):  # a deposit or a debit may be still to come
        return False

    rates = list(filter(None, (prices.member, prices.guest, *(choice.price for choice in prices.ticket_types))))
    highest = max((find_figure(cell) or 0 for cell in set(cells)), default=0)
    return bool(rates) and min(rates) <= highest <= max(rates) * _MAX_PLACES_PER_PAYMENT


def find_titled_roles(headers: Mapping[int, str], prices: EventPrices) -> dict[int, ParticipantColumn]:
    """Return by position the roles of the columns of figures whose titles are clear by themselves."""
    roles = {}
    for role, pattern in _CLEAR_TITLES.items():
        positions = [position for position, header in headers.items() if pattern.fullmatch(normalize_header(header))]
        if len(positions) == 1:  # of two, one may include the other
            roles[positions[0]] = role

    # « Enfants » alone may come on top of the person named.
    counted = [position for position, header in headers.items() if is_group_title(header, prices)]
    if len(counted) > 1 and ParticipantColumn.QUANTITY not in roles.values():
        roles |= dict.fromkeys(counted, ParticipantColumn.QUANTITY)
    return roles


def is_price_title(header: str, cells: Sequence[str], *, has_counts: bool) -> bool:
    """Return whether a title such as « Montant » is what a line costs, in a list that says elsewhere who has paid."""
    title = normalize_header(header)
    if title == "total" and all(map(str.isdecimal, cells)):  # it may be a number of people
        return False
    if has_counts:  # the price of one place would not vary
        return bool(_SUM_TITLE.fullmatch(title)) and len(set(cells)) > 1
    return bool(_SUM_TITLE.fullmatch(title) or _PRICE_TITLE.fullmatch(title))
