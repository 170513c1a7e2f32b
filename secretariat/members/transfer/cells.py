"""Reads one cell, or a column of them, into the value that a field of a member holds."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Sequence
from typing import Any

from secretariat.base.errors import Refusal
from secretariat.base.geography import departement_name, departements
from secretariat.base.i18n import N_
from secretariat.base.identifiers import (
    are_ibans,
    are_sirets,
    check_email,
    check_iban,
    check_siret,
)
from secretariat.base.text import fold, squeeze
from secretariat.members.transfer.words import CANCELLED

_LARGEST_HEADCOUNT = 10_000_000
_MONTH_FIRST = re.compile(r"(\d\d?)/(\d\d?)/(?=\d)", re.ASCII)
_SIRET_LENGTH = 14
_COUNT = re.compile(r"([\d\s.]+?)(?:,0+)?", re.ASCII)

Reader = Callable[[str], Any]


class Unreadable(Refusal):
    """A cell holds something else than its column should."""


def read_column(cells: Sequence[str], read: Reader, memory: dict[str, Any] | None, odd: set[int]) -> list[Any]:
    """The values of the cells; the places of those that cannot be read join ``odd``."""
    if (are_kept := KEPT.get(read)) is not None and are_kept(cells):
        return list(cells)
    if memory is not None:
        for cell in set(cells).difference(memory):
            try:
                memory[cell] = read(cell) if cell else None
            except Refusal:
                odd.update(at for at, each in enumerate(cells) if each == cell)
        return list(map(memory.get, cells))
    try:
        return [read(cell) if cell else None for cell in cells]
    except Refusal:
        values = []  # one of them at least is found out below
    for cell in cells:
        try:
            values.append(read(cell) if cell else None)
        except Refusal:
            odd.add(len(values))
            values.append(None)
    return values


def _are_texts(cells: Sequence[str]) -> bool:
    """Whether the words of each cell stand one space apart, with none at its ends."""
    joined = f" {' '.join(filter(None, cells))} "
    return "  " not in joined and joined.isprintable()  # no other blank is


def lines(cell: str) -> str:
    return "\n".join(line.strip() for line in cell.strip().splitlines())


def names(cell: str) -> tuple[str, ...]:
    """One on each line: a name may hold any sign."""
    return tuple(dict.fromkeys(filter(None, map(squeeze, cell.splitlines()))))


def domains(cell: str) -> tuple[str, ...]:
    # Our exports end with « ; » where a name itself holds a comma.
    parts = re.split(r";|:::|\n|\|" if ";" in cell or ":::" in cell else r",|\n|\|", cell)
    return tuple(dict.fromkeys(name for each in parts if (name := squeeze(each).lstrip("* "))))


def headcount(cell: str) -> int | None:
    found = _COUNT.fullmatch(cell)
    digits = re.sub(r"[\s.]", "", found[1]) if found else ""
    if not digits or int(digits) > _LARGEST_HEADCOUNT or re.fullmatch(r"\d+\.\d{1,2}", cell.strip()):
        raise Unreadable(N_("“{text}” is not a number of jobs: type a whole number."), text=cell)
    return int(digits)


def email(cell: str) -> str:
    """An address, behind « mailto: » or not. Raises ``WrongIdentifier``."""
    return check_email(cell.removeprefix("mailto:"))


def word_by(find: Callable[[str], Any]) -> Reader:
    """A reader of words that ``find`` knows; it refuses the others."""

    def read(cell: str) -> Any:
        found = find(cell)
        if found is None:
            raise Unreadable(N_("“{text}” is not one of the choices."), text=cell)
        return found

    return read


def number(cell: str) -> str:
    """A member's number; a SIRET under its title is none, and the next members are not numbered after it."""
    if sum(map(str.isdecimal, cell)) >= _SIRET_LENGTH:
        raise Unreadable(N_("“{text}” is too long for a member’s number: check what its column holds."), text=cell)
    return squeeze(cell)


def _are_numbers(cells: Sequence[str]) -> bool:
    return max(map(len, cells), default=0) < _SIRET_LENGTH and _are_texts(cells)


def has_month_first(cells: Iterable[str]) -> bool:
    """Whether a column writes 12/31/2026: the first date that tells decides, unless the others show it was a slip.

    One alone among many that tell nothing is a slip too.
    """
    count, votes = 0, list[int]()
    for found in filter(None, map(_MONTH_FIRST.match, cells)):
        count += 1
        if (int(found[1]) > 12) != (is_turned := int(found[2]) > 12):
            if not (votes or is_turned):
                return False
            votes.append(1 if is_turned else -1)
    return sum(votes) > 0 and (len(votes) > 1 or count <= 4)


def day_first(cell: str) -> str:
    """31/12/2026 for 12/31/2026."""
    return _MONTH_FIRST.sub(r"\2/\1/", cell)


def website(cell: str) -> str:
    if "." not in (address := cell.split()[0]):
        raise Unreadable(N_("“{text}” is not the address of a web site."), text=cell)
    return address


def departement(cell: str) -> str:
    """The code of « 16 », « Charente » or « Charente (16) »; a Caledonian province as it is."""
    typed = squeeze(cell)
    found = re.search(r"\((\w{2,3})\)$", typed)
    code = (found[1] if found else typed).upper()
    code = code.zfill(2) if code.isdecimal() else code
    if code in departements():
        return code
    named = fold(typed)
    return next((each for each in departements() if fold(departement_name(each)) == named), typed)


def cancelled(cell: str) -> str:
    return cell if fold(cell) in CANCELLED else ""


# Whether a reader leaves all cells of a column as they are.
KEPT: dict[Reader, Callable[[Sequence[str]], bool]] = {
    squeeze: _are_texts,
    check_siret: are_sirets,
    number: _are_numbers,
    check_iban: are_ibans,
}
