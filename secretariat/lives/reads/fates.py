"""What a merge does with each column that names a record; the columns themselves are found from the tables."""

from __future__ import annotations

import enum
from functools import cache
from typing import Any

from sqlalchemy import Column

from secretariat.bodies.records import HoursGiven, Mandate
from secretariat.dues.records import Due, Invoice, Payment
from secretariat.events.records import Registration
from secretariat.mailing.records import Message
from secretariat.meetings.decisions.records import Decision
from secretariat.meetings.records import RollLine
from secretariat.meetings.register.reads.facts import OF_MEETING
from secretariat.meetings.voting.records import BallotMark
from secretariat.members.records import (
    WITH_PARTY,
    Consent,
    Contact,
    ContactRole,
    Headcount,
    Membership,
    MembershipState,
    NotTwins,
    Party,
    PartyAddress,
    PartyDomain,
    PartyMerge,
    PartyName,
)
from secretariat.notes.records import Note
from secretariat.objectives.records import Action
from secretariat.privacy.records import DataRequest, Reprieve
from secretariat.projects.records import Project, ProjectPartner, Review
from secretariat.store.base import Base


class Fate(enum.Enum):
    """What becomes of a row that names the absorbed record."""

    FOLLOWS = "names the kept record, unless that has the same already by a unique constraint"
    UNTIL_HELD = "the same while its meeting is neither held nor signed"
    OWN_RULE = "a step of the merge says what"
    STAYS = "goes on naming the absorbed record"


SEALED = frozenset((*(kind.__tablename__ for kind, _column, _through in OF_MEETING), BallotMark.__tablename__))
"""The tables that the seal of a meeting holds."""

_SAID: dict[Fate, tuple[Any, ...]] = {
    Fate.FOLLOWS: (
        Party.parent_id,
        PartyAddress.party_id,
        PartyDomain.party_id,
        PartyName.party_id,
        Headcount.party_id,
        Consent.party_id,
        Contact.organisation_id,
        Contact.person_id,
        PartyMerge.kept_id,
        NotTwins.one_id,
        Action.person_id,
        Project.carrier_id,
        ProjectPartner.party_id,
        Review.person_id,
        NotTwins.other_id,
        Note.person_id,
        Message.party_id,
        Invoice.party_id,
        Registration.person_id,
        Registration.organisation_id,
        Mandate.person_id,
        Mandate.organisation_id,
        HoursGiven.person_id,
        HoursGiven.organisation_id,
        Decision.person_id,
        DataRequest.party_id,
        Reprieve.party_id,
    ),
    Fate.OWN_RULE: (
        Due.party_id,
        Due.membership_id,
        Payment.party_id,
        RollLine.party_id,
        RollLine.membership_id,
        ContactRole.contact_id,
    ),
    Fate.STAYS: (Membership.party_id, MembershipState.membership_id, PartyMerge.absorbed_id),
}


@cache
def fates() -> dict[Column[Any], Fate | None]:
    """Every column that names a party, a membership or a contact; ``None`` for one of which nothing is said here.

    What goes with a party when it is deleted follows it, and what a seal holds is its meeting's.
    """
    named = {kind.__tablename__ for kind in (Party, Membership, Contact)}
    said = {(each.table.name, each.key): fate for fate, columns in _SAID.items() for each in columns}
    found: dict[Column[Any], Fate | None] = {}
    for table in Base.metadata.sorted_tables:
        for column in table.columns:
            for target in {key.column.table.name for key in column.foreign_keys} & named:
                usual = Fate.UNTIL_HELD if table.name in SEALED else Fate.FOLLOWS if column.info == WITH_PARTY else None
                found[column] = said.get((table.name, column.name), usual if target == Party.__tablename__ else None)
    return found
