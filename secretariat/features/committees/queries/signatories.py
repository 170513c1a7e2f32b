"""Compare the signatories of letters with the officers of a date."""

from __future__ import annotations

from dataclasses import replace
from datetime import date

from sqlalchemy.orm import Session

from secretariat.core.name_comparison import is_same_name
from secretariat.features.association.queries import load_signatories
from secretariat.features.association.rows import SignatoryRow
from secretariat.features.committees.queries.officers import load_officer_mandates, select_held
from secretariat.features.committees.rules import (
    expand_presidency,
    format_offices_title,
    guess_office,
    list_held_offices,
)
from secretariat.features.members.models import Party


def load_signatories_on(session: Session, on: date) -> list[SignatoryRow]:
    """Load the default signatories, replacing each officer who did not hold that office at the end of a date."""
    signatories: dict[str, SignatoryRow] = {}
    for signatory in load_signatories(session):
        if not signatory.is_default:
            continue

        holders = find_other_holders(session, signatory.name, signatory.title, on)
        if holders is None:
            signatories[signatory.name] = signatory
            continue
        for name, title in holders.items():
            signatories.setdefault(name, replace(signatory, name=name, title=title, signature=None))
    return list(signatories.values())


def load_former_signatories(session: Session, on: date) -> list[SignatoryRow]:
    """Load the default signatories whose title is an office that they no longer hold at the end of a date."""
    return [
        signatory
        for signatory in load_signatories(session)
        if signatory.is_default and find_other_holders(session, signatory.name, signatory.title, on) is not None
    ]


def find_other_holders(session: Session, name: str, title: str, on: date) -> dict[str, str] | None:
    """Find who holds a signatory's office in her place at the end of a date, and return their titles by name.

    Returns None if she holds it then or if no mandate ever gave it to her, and an empty result if it is vacant.
    """
    office = guess_office(title)
    if office is None:
        return None

    offices = expand_presidency({office})
    mandates = [
        row
        for row in load_officer_mandates(session, on)
        if offices.intersection(list_held_offices(row.function, row.given_title))
    ]
    signatory_mandates = [row for row in mandates if is_same_name(row.person, name)]
    if not signatory_mandates or select_held(signatory_mandates, on):
        return None

    titles = {}
    for row in select_held(mandates, on):
        held = [other for other in list_held_offices(row.function, row.given_title) if other in offices]
        titles[row.person] = format_offices_title(held, session.get_one(Party, row.person_id).civility)
    return titles
