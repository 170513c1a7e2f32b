"""Who is written to about an event: its people, each at his own address, or the members who may come."""

from __future__ import annotations

from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.association.reads import association_sheet
from secretariat.base.addresses import PostalAddress, country_of
from secretariat.base.i18n import N_
from secretariat.base.text import fold
from secretariat.events.records import Registration
from secretariat.members.reads.reaching import Mailboxes
from secretariat.members.reads.readers import reader_of
from secretariat.members.records import Party
from secretariat.members.rows import Reader
from secretariat.members.rules import Channel
from secretariat.members.rules.names import split_full_name
from secretariat.store.statements import alias


def guests(session: Session, event_id: int, on: date) -> dict[int, Reader]:
    """The readers of the registrations of an event, by registration; who is no party of the file reads e-mails only."""
    mailboxes, home = Mailboxes(session, on), country_of(association_sheet(session).address)
    organisation = alias(Party, "organisation")
    query = (
        select(Registration, Party, organisation)
        .outerjoin(Party, Party.id == Registration.person_id)
        .outerjoin(organisation, organisation.id == Registration.organisation_id)
        .where(Registration.event_id == event_id)
    )
    return {
        row.id: unknown_reader(-row.id, row.name, row.email, row.organisation_name)
        if person is None
        else reader_of(
            person,
            number="",
            email=row.email
            or mailboxes.of_person(person.id, person.email, row.organisation_id)
            or (mailboxes.of_organisation(employer.id, employer.email) if employer else ""),
            people=(),
            postal=None,
            home=home,
            organisation=employer,
        )
        for row, person, employer in session.execute(query)
    }


def unknown_reader(key: int, called: str, email: str, organisation: str = "") -> Reader:
    """A guest known by name and address only; his ``key`` is below zero."""
    name = split_full_name(called)
    return Reader(
        party_id=key,
        number="",
        name=called,
        sort_key=fold(f"{name.last_name} {name.first_name}"),
        is_organisation=False,
        civility=name.civility,
        first_name=name.first_name,
        last_name=name.last_name,
        function="",
        representative=organisation,
        channel=Channel.EMAIL,
        email=email,
        address=PostalAddress(),
        address_lines=(),
        address_problem=(N_("has no e-mail address"), {}),
    )
