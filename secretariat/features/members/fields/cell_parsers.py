"""Parse an imported cell, or a whole column, into the values of a member field."""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence
from contextlib import suppress
from decimal import Decimal
from typing import Any

from secretariat.core.email_validation import check_email
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.core.identifier_validation import are_ibans, are_sirets, check_iban, check_siret
from secretariat.core.money import EUR, parse_amount
from secretariat.core.postcode_lookup import departement_name, list_departements
from secretariat.core.text_normalization import collapse_spaces, normalize
from secretariat.features.members.rules.sizes import SizeMeasure
from secretariat.formats.cell_readers import InvalidCountError, read_count

SIRET_LENGTH = 14
_CANCELLED_STATUSES = frozenset(
    (
        "annule",
        "annulee",
        "cancelled",
        "canceled",
        "rembourse",
        "remboursee",
        "refunded",
        "refuse",
        "refusee",
        "refused",
        "contestation",
        "conteste",
        "echoue",
        "abandonne",
        "en attente de paiement",
        "en attente",
        "pending",
    )
)

CellParser = Callable[[str], Any]


class InvalidMemberCellError(UserError):
    """Raised when a cell does not hold the kind of value that its column should."""


_TURNOVER_UNIT = re.compile(
    r"(?i)(?<![^\W\d])(?:(?P<thousands>k|milliers?)|(?P<millions>m|millions?)|(?P<billions>mds?|milliards?))"
    r"(?:eur(?:os?)?|f|xpf)?(?![^\W\d])"
)
_CURRENCY_WORDS = re.compile(r"(?i)€|\b(?:HT|(?:d.)?eur(?:os?)?|F|F?CFP|XPF)\b")
_TURNOVER_FACTORS: dict[str | None, int] = {"thousands": 10**3, "millions": 10**6, "billions": 10**9}


def parse_column(
    cells: Sequence[str], parse: CellParser, cache: dict[str, Any] | None, invalid_indexes: set[int]
) -> list[Any]:
    """Parse the cells of a column. Invalid cells become None and are added to ``invalid_indexes``.

    ``cache``, if given, stores parsed values by cell text.
    """
    are_clean = CLEAN_COLUMN_CHECKS.get(parse)
    if are_clean is not None and are_clean(cells):
        return list(cells)

    if cache is not None:
        for cell in set(cells).difference(cache):
            try:
                cache[cell] = parse(cell) if cell else None
            except UserError:
                invalid_indexes.update(index for index, other in enumerate(cells) if other == cell)
        return list(map(cache.get, cells))

    with suppress(UserError):
        return [parse(cell) if cell else None for cell in cells]

    # Some cell is invalid: parse again, one by one, to locate them all.
    values = []
    for index, cell in enumerate(cells):
        try:
            values.append(parse(cell) if cell else None)
        except UserError:
            invalid_indexes.add(index)
            values.append(None)
    return values


def _are_clean_texts(cells: Sequence[str]) -> bool:
    """Return whether all cells have single spaces between words and none at either end."""
    joined = f" {' '.join(filter(None, cells))} "
    return "  " not in joined and joined.isprintable()  # the space is the only printable whitespace


def parse_multiline(cell: str) -> str:
    """Return a cell's text with the whitespace around each line removed."""
    return "\n".join(line.strip() for line in cell.strip().splitlines())


def parse_name_list(cell: str) -> tuple[str, ...]:
    """Split a cell into distinct names, one per line, since a name may contain any punctuation."""
    names = (collapse_spaces(line) for line in cell.splitlines())
    return tuple(dict.fromkeys(name for name in names if name))


def parse_domain_list(cell: str) -> tuple[str, ...]:
    """Split a cell into distinct names of domains of competence."""
    # Our exports end with « ; » where a name itself holds a comma.
    separators = r";|:::|\n|\|" if ";" in cell or ":::" in cell else r",|\n|\|"
    names = (collapse_spaces(part).lstrip("* ") for part in re.split(separators, cell))
    return tuple(dict.fromkeys(name for name in names if name))


def parse_headcount(cell: str) -> int | None:
    """Parse a whole number of jobs, ignoring thousands separators.

    Raises ``InvalidMemberCellError`` for text, decimals and huge values.
    """
    with suppress(InvalidCountError):
        count = read_count(cell)
        if count is None or count <= SizeMeasure.HEADCOUNT.largest:
            return count
    raise InvalidMemberCellError(N_("“{text}” is not a headcount. Enter a whole number."), text=cell)


def parse_turnover(cell: str, header: str = "") -> int | None:
    """Parse a sum such as « 1 250 000 € » or « 1,2 M€ », without its cents.

    A ``header`` such as « CA (k€) » gives the unit of a bare number. Raises ``InvalidMemberCellError`` for text, a
    range, or a negative or huge sum.
    """
    if not cell.strip():
        return None

    unit = _TURNOVER_UNIT.search(cell)
    if unit is None and not _CURRENCY_WORDS.search(cell):
        unit = _TURNOVER_UNIT.search(header)
    number = "".join(_CURRENCY_WORDS.sub("", _TURNOVER_UNIT.sub("", cell)).split())
    with suppress(UserError):
        # With a unit, three digits after a comma or a point are decimals.
        if unit and re.fullmatch(r"[0-9]+[.,][0-9]+", number):
            turnover = Decimal(number.replace(",", "."))
        else:
            turnover = parse_amount(number, EUR)
        turnover *= _TURNOVER_FACTORS[unit.lastgroup] if unit else 1
        if 0 <= turnover <= SizeMeasure.TURNOVER.largest:
            return int(turnover)
    raise InvalidMemberCellError(N_("“{text}” is not a turnover. Enter a sum, for example 850 000."), text=cell)


def is_turnover(cell: str) -> bool:
    try:
        return parse_turnover(cell) is not None
    except InvalidMemberCellError:
        return False


def parse_email_cell(cell: str) -> str:
    """Parse an e-mail address, with or without « mailto: ». Raises ``UserError`` if it is invalid."""
    return check_email(cell.removeprefix("mailto:"))


def build_choice_parser(find: Callable[[str], Any]) -> CellParser:
    """Build a cell parser that returns ``find(cell)`` and raises ``InvalidMemberCellError`` if that is None."""

    def parse(cell: str) -> Any:
        choice = find(cell)
        if choice is None:
            raise InvalidMemberCellError(N_("“{text}” is not one of the choices."), text=cell)
        return choice

    return parse


def parse_member_number(cell: str) -> str:
    """Parse a member number.

    Raises ``InvalidMemberCellError`` for one as long as a SIRET, so that numbering does not continue from it.
    """
    if sum(map(str.isdecimal, cell)) >= SIRET_LENGTH:
        raise InvalidMemberCellError(
            N_("“{text}” is too long for a member number. Check the contents of this column."), text=cell
        )
    return collapse_spaces(cell)


def _are_clean_numbers(cells: Sequence[str]) -> bool:
    return max(map(len, cells), default=0) < SIRET_LENGTH and _are_clean_texts(cells)


def parse_website(cell: str) -> str:
    """Return the cell's first word as a web address. Raises ``InvalidMemberCellError`` if it has no dot."""
    address = cell.split()[0]
    if "." not in address:
        raise InvalidMemberCellError(N_("“{text}” is not a website address."), text=cell)
    return address


def parse_departement(cell: str) -> str:
    """Return the code for « 16 », « Charente » or « Charente (16) ». Other text, such as a province, is kept."""
    typed = collapse_spaces(cell)
    match = re.search(r"\((?P<code>\w{2,3})\)$", typed)
    code = (match["code"] if match else typed).upper()
    if code.isdecimal():
        code = code.zfill(2)
    if code in list_departements():
        return code

    name = normalize(typed)
    for candidate in list_departements():
        if normalize(departement_name(candidate)) == name:
            return candidate
    return typed


def parse_cancelled_status(cell: str) -> str:
    """Return the cell if it marks an order as cancelled, refunded or unpaid, else an empty string."""
    return cell if normalize(cell) in _CANCELLED_STATUSES else ""


# For each parser, a fast test of whether it would leave all cells of a column unchanged. The table follows the
# functions that it names.
CLEAN_COLUMN_CHECKS: dict[CellParser, Callable[[Sequence[str]], bool]] = {
    collapse_spaces: _are_clean_texts,
    check_siret: are_sirets,
    parse_member_number: _are_clean_numbers,
    check_iban: are_ibans,
}
