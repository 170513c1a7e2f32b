"""Read from the mandates who signs on a date (docs/design/meetings.md#signers)."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _, document_language
from secretariat.core.name_matching import NameChoice
from secretariat.db.attachments import load_attachment_content
from secretariat.features.association.queries import load_association
from secretariat.features.association.rows import SignerQuestion, SignerRow, SigningOffice
from secretariat.features.association.signers import USUAL_SIGNERS
from secretariat.features.committees.models import Signature
from secretariat.features.committees.queries.mandates import load_departures
from secretariat.features.committees.queries.officers import load_officer_mandates
from secretariat.features.committees.queries.person_choices import load_person_choices
from secretariat.features.committees.rows import MandateRow
from secretariat.features.committees.rules import SINGLE_OFFICES, MandateFunction, compute_precedence, list_held_offices
from secretariat.features.committees.terms import select_last_known
from secretariat.features.members.models import Party
from secretariat.features.members.queries.households import select_deceased_ids

SIGNING_OFFICES = {
    MandateFunction.PRESIDENT: SigningOffice.PRESIDENT,
    MandateFunction.CO_PRESIDENT: SigningOffice.PRESIDENT,
    MandateFunction.SECRETARY: SigningOffice.SECRETARY,
    MandateFunction.TREASURER: SigningOffice.TREASURER,
}


@document_language()
def load_signer_rows(session: Session, on: date) -> tuple[SignerRow, ...]:
    """Load the officers at the end of a date in order of rank, then those who sign without an office."""
    mandates = _select_signing_mandates(load_officer_mandates(session, on), on)
    signatures = {row.person_id: row for row in session.scalars(select(Signature).order_by(Signature.person_id))}
    usual_offices = load_association(session).signing_offices

    titles: dict[int, str] = {}
    for mandate in mandates:
        titles.setdefault(mandate.person_id, mandate.title)
    departures = load_departures(session)
    for row in signatures.values():
        if row.title and all(on < departure.on for departure in departures.get(row.person_id, ())):
            titles.setdefault(row.person_id, row.title)

    names = dict(session.execute(select(Party.id, Party.name).where(Party.id.in_(titles))).all())
    signers = []
    for person_id, title in titles.items():
        held = [mandate for mandate in mandates if mandate.person_id == person_id]
        offices = collect_signing_offices(held)
        signature = signatures.get(person_id)
        digest = signature.digest if signature else None
        signer = SignerRow(
            name=names[person_id],
            title=title,
            person_id=person_id,
            offices=offices,
            is_officer=bool(held),
            is_usual=not offices.isdisjoint(usual_offices) if offices else bool(signature and signature.is_usual),
            signature=load_attachment_content(session, digest) if digest else None,
            signature_digest=digest,
        )
        signers.append(signer)
    return tuple(signers)


@document_language()
def load_all_time_signers(session: Session) -> list[SignerRow]:
    """Load a row for each office ever held, and for each person who was let sign without an office."""
    signers = [
        SignerRow(name=row.person, title=row.title, person_id=row.person_id, offices=collect_signing_offices([row]))
        for row in load_officer_mandates(session, date.min)
        if row.function is not MandateFunction.MEMBER
    ]
    others = select(Party.id, Party.name, Signature.title).join(Signature, Signature.person_id == Party.id)
    signers += [
        SignerRow(name=name, title=title, person_id=id_) for id_, name, title in session.execute(others) if title
    ]
    return signers


def _select_signing_mandates(mandates: list[MandateRow], on: date) -> list[MandateRow]:
    """Select the offices held at the end of a date, in order of rank. An overdue one counts until it is replaced."""
    held = [row for row in select_last_known(mandates, on) if row.function is not MandateFunction.MEMBER]
    started = [row for row in mandates if row.starts_on <= on]
    signing = [row for row in held if not any(_is_replaced_by(row, other) for other in started)]
    return sorted(signing, key=lambda row: (compute_precedence(row.function, row.title), row.sort_key))


def _is_replaced_by(mandate: MandateRow, other: MandateRow) -> bool:
    """Return whether somebody has since taken the office of a mandate that nobody ended."""
    if other.starts_on <= mandate.starts_on or other.person_id == mandate.person_id:
        return False
    return other.function in SINGLE_OFFICES and SIGNING_OFFICES.get(mandate.function) in collect_signing_offices(
        [other]
    )


def collect_signing_offices(mandates: Iterable[MandateRow]) -> frozenset[SigningOffice]:
    functions = {function for row in mandates for function in list_held_offices(row.function, row.given_title)}
    return frozenset(office for function, office in SIGNING_OFFICES.items() if function in functions)


def has_been_held(session: Session, offices: Collection[str], on: date) -> bool:
    """Return whether a mandate that started by a date gave somebody one of these ``SigningOffice`` values."""
    started = [row for row in load_officer_mandates(session, on) if row.starts_on <= on]
    return not collect_signing_offices(started).isdisjoint(offices)


def load_signer_question(session: Session, on: date, choice: str) -> SignerQuestion:
    """Load what the form needs to ask who signs, for a choice that names nobody on a date."""
    choices = load_association(session).signing_offices if choice == USUAL_SIGNERS else [choice]
    office = next((office for office in SigningOffice if office in choices), SigningOffice.PRESIDENT)
    deceased_ids = set(session.scalars(select_deceased_ids()))
    deceased_ids.update(session.scalars(select(Party.id).where(Party.is_deceased)))
    living = [row for row in load_person_choices(session, on) if row.person_id not in deceased_ids]
    people = {row.person_id: NameChoice(row.person_id, row.name) for row in living}

    proposed_id = None
    if not load_officer_mandates(session, on):
        proposed_id = session.scalar(select(Signature.person_id).filter_by(title="").order_by(Signature.id).limit(1))

    is_vacant = has_been_held(session, [office], on)
    return SignerQuestion(
        people=tuple(people.values()),
        signers=load_signer_rows(session, on),
        title=_(office.label) if choice == office and not is_vacant else "",
        is_vacant=is_vacant,
        office=office,
        proposed_id=proposed_id,
    )
