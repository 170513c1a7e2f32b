"""The same fictional members for both sides: rows of a table, persons, cells of a CSV file."""

from __future__ import annotations

import csv
import random
from pathlib import Path
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from secretariat.directory.rows import MemberRow

SEED = 1901
_ONSETS = (
    "B",
    "Bl",
    "Br",
    "C",
    "Ch",
    "Cl",
    "D",
    "Dr",
    "F",
    "Fr",
    "G",
    "Gr",
    "H",
    "J",
    "L",
    "M",
    "N",
    "P",
    "R",
    "S",
    "T",
    "Tr",
    "V",
)
_MIDDLES = ("b", "ch", "d", "l", "m", "n", "nn", "r", "rr", "ss", "t", "v")
_ENDS = ("aud", "eau", "el", "er", "et", "ier", "in", "ois", "ot", "oux", "ard", "and")
HEADERS = (
    "Numéro",
    "Raison sociale",
    "SIRET",
    "Adresse",
    "Code postal",
    "Ville",
    "Téléphone",
    "Courriel",
    "IBAN",
    "Effectif",
    "Date d'adhésion",
)


def _names(number: int) -> tuple[str, str, str, str]:
    """A name of organisation, of representative (first, last) and a street."""
    from secretariat.demo.words import FIRST_NAMES, HEADS, LAST_NAMES, STREETS, TAILS

    chance = random.Random(SEED * 1_000_003 + number)
    name = f"{chance.choice(HEADS)} {chance.choice(TAILS)} {chance.choice(HEADS)}"
    street = f"{chance.randint(1, 180)} {chance.choice(STREETS)}"
    return name, chance.choice(FIRST_NAMES)[1], chance.choice(LAST_NAMES), street


def _place(number: int) -> tuple[str, str]:
    from secretariat.demo.words import PLACES

    postcode, city, _weight = PLACES[number * 7 % len(PLACES)]
    return postcode, city


def people(count: int) -> list[str]:
    """First and last names of persons; one of fifty has a namesake."""
    from secretariat.demo.words import FIRST_NAMES

    chance = random.Random(SEED)
    names = [
        f"{chance.choice(FIRST_NAMES)[1]} {chance.choice(_ONSETS)}{chance.choice('aeiou')}{chance.choice(_MIDDLES)}"
        f"{chance.choice(_ENDS)}"
        for _number in range(count)
    ]
    for place in range(0, count - 1, 100):
        names[place + 1] = names[place]
    return names


def rows(count: int) -> tuple[MemberRow, ...]:
    """Rows of the members' table."""
    from datetime import date, timedelta
    from decimal import Decimal

    from secretariat.base.text import fold, sort_name
    from secretariat.directory.rows import OTHER_FACTS, MemberRow
    from secretariat.directory.rules import Status
    from secretariat.dues.rules import Standing
    from secretariat.members.rules import Channel, PartyKind, State

    made: list[MemberRow] = []
    for number in range(1, count + 1):
        name, first, last, _street = _names(number)
        postcode, city = _place(number)
        late = number % 5 == 0
        amount = Decimal(150 + number % 7 * 100)
        email = f"contact{number}@{fold(name).replace(' ', '-')}.example.fr"
        phone = f"+335491{number % 100_000:05d}"
        made.append(
            MemberRow(
                id=number,
                version=1,
                membership_id=number,
                number=f"{number:05d}",
                kind=PartyKind.ORGANISATION,
                name=name,
                sort_key=sort_name(name),
                short_name="",
                legal_form="SAS",
                representative=f"{first} {last}",
                city=city,
                postcode=postcode,
                departement=postcode[:2],
                headcount=number % 90,
                state=State.ACTIVE,
                standing=Standing.LATE if late else Standing.UP_TO_DATE,
                status=Status.LATE if late else Status.UP_TO_DATE,
                called=amount,
                paid=Decimal(0) if late else amount,
                balance=amount if late else Decimal(0),
                category_id=1,
                category="Entreprise",
                college_id=1,
                college="Entreprises",
                siret="",
                ridet="",
                email=email,
                phone=phone,
                domains=(),
                joined_on=date(2015, 1, 1) + timedelta(days=number % 4000),
                left_on=None,
                channel=Channel.EMAIL,
                others=("",) * len(OTHER_FACTS),
                extra={},
                search_key=f"{number:05d} {fold(f'{name} {first} {last} {city}')} {postcode} a jour entreprises "
                f"{email} {phone} 0{phone[3:]}",
            )
        )
    # In the order in which the program reads them.
    made.sort(key=lambda row: row.sort_key)
    return tuple(made)


def write_members_csv(file: Path, count: int) -> None:
    """A CSV file as French Excel writes it; one line in fifty is hard to read, one in a hundred comes twice."""
    with file.open("w", encoding="utf-8-sig", newline="") as stream:
        writer = csv.writer(stream, delimiter=";")
        writer.writerow(HEADERS)
        for number in range(1, count + 1):
            writer.writerow(_cells(number - 1 if number % 100 == 0 else number, number))


def _cells(member: int, number: int) -> tuple[str, ...]:
    chance = random.Random(SEED + member)
    name, first, last, street = _names(member)
    postcode, city = _place(member)
    is_odd = number % 50 == 25
    digits = f"{chance.choice(('549', '546', '545', '612', '664'))}{chance.randint(100_000, 999_999)}"
    phone = f"(0) {digits}" if is_odd else " ".join(f"0{digits}"[at : at + 2] for at in range(0, 10, 2))
    user = f"{_plain(first)}.{_plain(last)}{member}"
    email = f"{user}@exämple.fr" if is_odd else f"{user}@{chance.choice(('example.fr', 'arvenne.example.com'))}"
    joined = f"{chance.randint(1, 28):02d}/{chance.randint(1, 12):02d}/{chance.randint(2005, 2026)}"
    return (
        "",
        f"{name} {member}",
        _siret(chance),
        street,
        postcode,
        city,
        phone,
        email,
        _iban(chance),
        str(chance.randint(1, 400)),
        joined,
    )


def _plain(text: str) -> str:
    from secretariat.base.text import fold

    return "".join(letter for letter in fold(text) if letter.isalpha())


def _siret(chance: random.Random) -> str:
    siren = _with_key(f"{chance.randint(10_000_000, 99_999_999)}")
    return _with_key(f"{siren}{chance.randint(1, 9):04d}")


def _with_key(body: str) -> str:
    """The digits and their Luhn key."""
    total = 0
    for at, digit in enumerate(reversed(body)):
        total += int(digit) if at % 2 else sum(divmod(int(digit) * 2, 10))
    return f"{body}{-total % 10}"


def _iban(chance: random.Random) -> str:
    bank, desk, account = chance.randint(10_000, 19_999), chance.randint(0, 99_999), chance.randint(0, 99_999_999_999)
    key = 97 - (89 * bank + 15 * desk + 3 * account) % 97
    bban = f"{bank:05d}{desk:05d}{account:011d}{key:02d}"
    return f"FR{98 - int(bban + '152700') % 97:02d}{bban}"
