"""Parse an imported cell, or a whole column, into the values of a member field."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Callable, Iterable, Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import date
from typing import Any

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.identifier_validation import are_ibans, are_sirets, check_email, check_iban, check_siret
from secretariat.core.postcode_lookup import departement_name, list_departements
from secretariat.core.text_normalization import collapse_spaces, normalize
from secretariat.features.members.commands import LARGEST_HEADCOUNT, NewConsent
from secretariat.features.members.fields.enum_parsing import CANCELLED
from secretariat.features.members.models import Consent
from secretariat.features.members.rules.consents import format_consent_answer
from secretariat.features.members.rules.members import Purpose

_DATE = re.compile(r"\d\d/\d\d/\d{4}")
# « purpose : answer », then perhaps « : wording ». The answer ends with a date.
_CONSENT_LINE = re.compile(rf"(.{{1,80}}?) : ([^:]*{_DATE.pattern})(?: : (.*))?")
_DATE_START = re.compile(r"(?P<first>\d\d?)/(?P<second>\d\d?)/(?=\d)", re.ASCII)
_WHOLE_NUMBER = re.compile(r"(?P<digits>[\d\s.]+?)(?:,0+)?", re.ASCII)
SIRET_LENGTH = 14
_LAST_MONTH = 12
_FEW_DATES = 4  # in a column this short, one month-first date is not taken for a typo

CellParser = Callable[[str], Any]


class InvalidMemberCellError(UserError):
    """Raised when a cell does not hold the kind of value that its column should."""


def format_consent(consent: Consent | NewConsent) -> str:
    """Return a consent's purpose, answer and wording as one line of an export cell."""
    labels = {str(purpose): _(purpose.label) for purpose in Purpose}
    answer = format_consent_answer(consent.given_on, consent.withdrawn_on, consent.is_undated)
    parts = (labels.get(consent.purpose, consent.purpose), answer, collapse_spaces(consent.wording))
    return " : ".join(filter(None, parts))


def format_consent_cells(session: Session) -> dict[int, str]:
    """Return the consents of each party that has any as the text of one export cell, by party id."""
    lines: dict[int, list[str]] = defaultdict(list)
    for consent in session.scalars(select(Consent).order_by(Consent.id)):
        lines[consent.party_id].append(format_consent(consent))
    return {party_id: "\n".join(party_lines) for party_id, party_lines in lines.items()}


def parse_consent_cell(cell: str) -> tuple[NewConsent, ...]:
    """Parse the consents in a cell written by :func:`format_consent_cells`. Raises ``InvalidMemberCellError``."""
    purposes = {_(choice.label): str(choice) for choice in Purpose}
    purposes[_("Photographs")] = Purpose.IMAGE.value  # its label in older exports

    consents = []
    for line in cell.splitlines():
        if (parts := _CONSENT_LINE.fullmatch(collapse_spaces(line))) is None:
            raise InvalidMemberCellError(N_("“{text}” is not one of the choices."), text=line)
        purpose, answer, wording = parts.groups("")
        consents.append(_parse_consent(purposes.get(purpose, purpose), answer, wording))
    return tuple(consents)


def _parse_consent(purpose: str, answer: str, wording: str) -> NewConsent:
    days = _DATE.findall(answer)
    first_on = _parse_date(days[0])
    last_on = _parse_date(days[-1])

    consent = NewConsent(purpose=purpose, given_on=first_on, wording=wording)
    if answer == " – ".join(days):  # older exports give only the dates
        return replace(consent, withdrawn_on=last_on if len(days) > 1 else None)

    # Find the dates and the flag for which an export writes this very answer.
    for withdrawn_on in (None, last_on):
        for is_undated in (False, True):
            if answer == format_consent_answer(first_on, withdrawn_on, is_undated):
                return replace(consent, withdrawn_on=withdrawn_on, is_undated=is_undated)
    raise InvalidMemberCellError(N_("“{text}” is not one of the choices."), text=answer)


def _parse_date(text: str) -> date:
    try:
        day, month, year = text.split("/")
        return date(int(year), int(month), int(day))
    except ValueError:
        raise InvalidMemberCellError(N_("“{text}” is not one of the choices."), text=text) from None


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
    match = _WHOLE_NUMBER.fullmatch(cell)
    digits = re.sub(r"[\s.]", "", match["digits"]) if match else ""
    has_decimal_point = "." in cell and re.fullmatch(r"\d+\.\d{1,2}", cell.strip()) is not None
    if not digits or int(digits) > LARGEST_HEADCOUNT or has_decimal_point:
        raise InvalidMemberCellError(N_("“{text}” is not a headcount. Enter a whole number."), text=cell)
    return int(digits)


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


def has_month_first(cells: Iterable[str]) -> bool:
    """Return whether a column writes dates month first, as in 12/31/2026.

    The first unambiguous date decides, unless the others show that it was a typo. A single one among many ambiguous
    dates also counts as a typo.
    """
    date_count = 0
    month_first_count = 0
    day_first_count = 0
    for match in filter(None, map(_DATE_START.match, cells)):
        date_count += 1
        starts_with_day = int(match["first"]) > _LAST_MONTH
        continues_with_day = int(match["second"]) > _LAST_MONTH
        if continues_with_day and not starts_with_day:
            month_first_count += 1
        elif starts_with_day and not continues_with_day:
            if month_first_count == 0:
                return False
            day_first_count += 1

    return month_first_count > day_first_count and (month_first_count > 1 or date_count <= _FEW_DATES)


def swap_month_and_day(cell: str) -> str:
    """Rewrite a month-first date as day-first: 12/31/2026 becomes 31/12/2026."""
    return _DATE_START.sub(r"\g<second>/\g<first>/", cell)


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
    return cell if normalize(cell) in CANCELLED else ""


# For each parser, a fast test of whether it would leave all cells of a column unchanged.
CLEAN_COLUMN_CHECKS: dict[CellParser, Callable[[Sequence[str]], bool]] = {
    collapse_spaces: _are_clean_texts,
    check_siret: are_sirets,
    parse_member_number: _are_clean_numbers,
    check_iban: are_ibans,
}
