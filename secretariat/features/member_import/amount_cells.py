"""Parse amounts as people write them in a list: « 60 € », « 3 x 60 », « 100 chq + 70 Pass'Sport »."""

import re
from decimal import Decimal
from functools import lru_cache
from typing import NamedTuple

from secretariat.core.text_normalization import NO_WORDS, YES_WORDS, normalize
from secretariat.formats.cell_readers import read_amount

_NOTHING = NO_WORDS | {"", "-", "--", "–", "—", "/", "- €", "☐", "aucun", "aucune", "neant", "sans"}
_TICKS = YES_WORDS | {"ok", "v", "×", "*", "✓", "✔", "✗", "☑", "☒", "✅", "inscrit", "inscrite"}
_NUMBER = r"\d{1,5}(?:[.,]\d+)?"
_CURRENCY = re.compile(r"€|(?<![a-z])(?:euros?|eur|xpf|f ?cfp)\b|(?<=\d) ?[ef]$")
_THOUSANDS = re.compile(r"(?<![\d.,])(\d{1,2})[ .](\d{3})(?!\d)")
_DAY = re.compile(r"(?:\b(?:le|du) )?(?P<day>\d\d?/\d\d?(?:/\d{2,4})?)")
_CHEQUE_NUMBER = re.compile(r"\bn ?[°o] ?(?P<labelled>\d+)|(?<![\d.,])(?P<bare>\d{6,8})\b")
_MEANS = re.compile(r"‹(?P<means>.*)›")
_TERM = re.compile(rf"([^\d%]*?)(-? ?{_NUMBER})([^\d%]*)")
_PRODUCT = re.compile(rf"(\D*?)({_NUMBER})(\D*?)(?:[x×*]|fois|(?<=[a-z.]) de) *({_NUMBER})(\D*)")
_COUNT_ONLY = re.compile(r"\D*[1-9] ?(?:x|fois|ch\w*|vir\w*|pr\w*l\w*|e|er|eme)\b\D*|\D*\bx ?\d")
_DURATION = re.compile(r"\D*(?:[1-9]|1[0-2]) ?(?:trim\w*|sem\w*|mois|seances?|cours|jours?|h|heures?)\b\D*")
_BREAKDOWN = re.compile(r"(?<=\d) *(?:\(.*\d.*\)|en \d+ ?(?:x|fois|ch).*)$")
_HEADER_PRICE = re.compile(rf"[ (:–-]*(?P<price>{_NUMBER}) ?(?:€|euros?\b)(?: ?/ ?an)?\)?", re.IGNORECASE)
_SPREADSHEET_TEXT = re.compile(r"#div/0|err ?: ?\d|[.,]\d+e[-+]\d|\do+(?![a-z])")  # an error, « 6.050E+01 », « 6O »
_ENGLISH_THOUSANDS = re.compile(r"(?<=\d),(?=\d{3}\.\d)")
_EXEMPT = re.compile(r"(?:exoner|exempt|dispens|gratuit|offert|waived)[a-z]*(?:\(e\))?(?: de cotisation| ?\(\D*\))?")
_MAX_INSTALMENTS = 12


class WrittenAmount(NamedTuple):
    """Hold one amount of a cell, with the normalized words, the date and the cheque number written beside it."""

    amount: Decimal
    words: str = ""
    day: str = ""
    cheque_number: str = ""
    means: str = ""
    """The normalized text that ``mark_means`` marked, which names a means of payment even if it is unknown."""


def is_blank(cell: str) -> bool:
    """Return whether a cell is empty or says « aucune »."""
    return normalize(cell) in _NOTHING


def is_tick(cell: str) -> bool:
    return normalize(cell) in _TICKS


def is_exemption(cell: str) -> bool:
    """Return whether a cell says that nothing is owed, as « offert » does."""
    return bool(_EXEMPT.fullmatch(normalize(cell)))


def mark_means(name: str) -> str:
    """Return the name of a means of payment, marked so that its digits are not read as an amount: « ‹Pass92› »."""
    return f"‹{re.sub('[+=]', ' ', name)}›" if name else ""


@lru_cache(4096)
def parse_written_amounts(cell: str) -> tuple[WrittenAmount, ...]:
    """Return the amounts that a cell adds up, three for « 3 x 60 »; none if any part is not understood."""
    text = normalize(cell.replace("−", "-").replace("–", "-"))
    if _SPREADSHEET_TEXT.search(text):
        return ()

    text = _ENGLISH_THOUSANDS.sub("", text)
    text = re.sub(r"(?<=\d)€(?=\d\d\b)", ",", text)  # « 12€50 »
    text = _THOUSANDS.sub(r"\1\2", _CURRENCY.sub("", text)).strip()
    text = text.lstrip("=").partition("=")[0]  # « =60+60 » or « 60 + 60 = 120 »
    return _parse_sum(text) or _parse_sum(_BREAKDOWN.sub("", text))


def _parse_sum(text: str) -> tuple[WrittenAmount, ...]:
    terms = [_parse_term(term) for term in text.split("+")]
    if not all(terms):
        return ()
    return tuple(amount for term in terms for amount in term)


def _parse_term(text: str) -> list[WrittenAmount]:
    """Return the amounts of one term of a sum, several for a product; none if it is not understood."""
    day = cheque = means = ""
    if match := _DAY.search(text):
        day = match["day"]
    if match := _CHEQUE_NUMBER.search(text):
        cheque = match["labelled"] or match["bare"]
    text = _CHEQUE_NUMBER.sub("", _DAY.sub("", text))
    if match := _MEANS.search(text):
        means = match["means"].strip()
    text = _MEANS.sub("", text).strip()

    if product := _PRODUCT.fullmatch(text):
        before, first, between, second, after = product.groups()
        count, amount = sorted((_parse_number(first), _parse_number(second)))
        if count % 1 or count > _MAX_INSTALMENTS:
            return []
        return [WrittenAmount(amount, _join_words(before, between, after), day)] * int(count)

    term = _TERM.fullmatch(text)
    if term is None or _COUNT_ONLY.fullmatch(text) or _DURATION.fullmatch(text):  # « 3 chèques » is not 3 €
        return []
    before, number, after = term.groups()
    return [WrittenAmount(_parse_number(number), _join_words(before, after), day, cheque, means)]


def _parse_number(text: str) -> Decimal:
    return read_amount(text.replace(".", ","), ",") or Decimal("0.00")


def _join_words(*texts: str) -> str:
    return " ".join(re.findall(r"[a-z]+|\?", " ".join(texts)))


def sum_cell(cell: str) -> Decimal | None:
    """Return the amount that a cell comes to; None for an empty cell, a tick or a text."""
    if cell == "1":  # a tick
        return None
    amounts = parse_written_amounts(cell)
    if not amounts:
        return None
    return sum((written.amount for written in amounts), Decimal(0))


def split_priced_name(text: str) -> tuple[str, Decimal | None]:
    """Split « Yoga (180 €) » into the name and the price, which is None if the text has none."""
    match = _HEADER_PRICE.search(text)
    name = " ".join(_HEADER_PRICE.sub(" ", text).replace("(€)", "").split()).strip(" €?")
    price = _parse_number(match["price"]) if match else None
    return name or text, price
