"""Import a CSV file with the usual validation libraries, a set to detect duplicates, and one ORM commit."""

from __future__ import annotations

import csv
import time
from datetime import datetime
from pathlib import Path

import phonenumbers
from email_validator import EmailNotValidError, validate_email
from schwifty import IBAN
from schwifty.exceptions import SchwiftyException
from sqlalchemy import create_engine
from sqlalchemy.orm import DeclarativeBase, Mapped, Session, mapped_column
from stdnum.exceptions import ValidationError
from stdnum.fr import siret


class Base(DeclarativeBase):
    pass


class Member(Base):
    __tablename__ = "member"

    id: Mapped[int] = mapped_column(primary_key=True)
    name: Mapped[str]
    siret: Mapped[str | None]
    street: Mapped[str]
    postcode: Mapped[str]
    city: Mapped[str]
    phone: Mapped[str | None]
    email: Mapped[str | None]
    iban: Mapped[str | None]
    headcount: Mapped[int]
    joined_on: Mapped[datetime]


def time_import(source: str, target: str) -> tuple[float, int]:
    """Import into a new SQLite file; return the seconds taken and the number of members created."""
    Path(target).unlink(missing_ok=True)
    engine = create_engine(f"sqlite:///{target}")
    Base.metadata.create_all(engine)
    start = time.perf_counter()
    members: list[Member] = []
    seen: set[str | None] = set()
    with Session(engine) as session, Path(source).open(encoding="utf-8-sig", newline="") as stream:
        for row in csv.DictReader(stream, delimiter=";"):
            member = _parse_member(row)
            keys = {member.siret, member.email, member.name}
            if seen.isdisjoint(keys - {None}):
                members.append(member)
            seen |= keys
        session.add_all(members)
        session.commit()
    return time.perf_counter() - start, len(members)


def _parse_member(row: dict[str, str]) -> Member:
    return Member(
        name=row["Raison sociale"],
        siret=_parse_siret(row["SIRET"]),
        street=row["Adresse"],
        postcode=row["Code postal"],
        city=row["Ville"],
        phone=_parse_phone(row["Téléphone"]),
        email=_parse_email(row["Courriel"]),
        iban=_parse_iban(row["IBAN"]),
        headcount=int(row["Effectif"]),
        joined_on=datetime.strptime(row["Date d'adhésion"], "%d/%m/%Y"),
    )


def _parse_siret(text: str) -> str | None:
    try:
        return str(siret.validate(text))
    except ValidationError:
        return None


def _parse_phone(text: str) -> str | None:
    try:
        number = phonenumbers.parse(text, "FR")
    except phonenumbers.NumberParseException:
        return None
    if not phonenumbers.is_valid_number(number):
        return None
    return str(phonenumbers.format_number(number, phonenumbers.PhoneNumberFormat.E164))


def _parse_email(text: str) -> str | None:
    try:
        return str(validate_email(text, check_deliverability=False).normalized)
    except EmailNotValidError:
        return None


def _parse_iban(text: str) -> str | None:
    try:
        return str(IBAN(text, validate_bban=True))
    except SchwiftyException:
        return None
