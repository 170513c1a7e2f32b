"""Declare how a merge treats each foreign key to a record; the keys are found from the schema."""

from __future__ import annotations

import enum
from functools import cache
from typing import Any

from sqlalchemy import Column

from secretariat.db.model_base import Base
from secretariat.features.committees.models import Mandate
from secretariat.features.dues.models import Due, Invoice, Payment
from secretariat.features.events.models import Registration
from secretariat.features.mail.models import Message
from secretariat.features.meetings.decisions.models import MeetingDecision
from secretariat.features.meetings.minute_book.queries.snapshot_for_sealing import MEETING_TABLES
from secretariat.features.meetings.models import RollLine
from secretariat.features.meetings.voting.models import BallotMark
from secretariat.features.members.models import (
    DELETE_WITH_PARTY,
    Consent,
    Contact,
    ContactRole,
    Headcount,
    Membership,
    MembershipState,
    NonDuplicatePair,
    Party,
    PartyAddress,
    PartyDomain,
    PartyMerge,
    PartyName,
)
from secretariat.features.privacy.models import DataRequest, RetentionExtension
from secretariat.features.projects.models import Project, ProjectPartner, Review
from secretariat.features.tasks.models import Note
from secretariat.features.volunteering.models import VolunteerHours


class OnMerge(enum.Enum):
    """List the ways a merge treats a row that refers to the absorbed record."""

    FOLLOWS = "names the kept record, unless that has the same already by a unique constraint"
    UNTIL_HELD = "the same while its meeting is neither held nor signed"
    OWN_RULE = "a step of the merge says what"
    STAYS = "goes on naming the absorbed record"


SEALED_TABLES = frozenset(
    (*(kind.__tablename__ for kind, _column, _through in MEETING_TABLES), BallotMark.__tablename__)
)
"""The tables covered by the seal of a meeting."""

_DECLARED_POLICIES: dict[OnMerge, tuple[Any, ...]] = {
    OnMerge.FOLLOWS: (
        Party.parent_id,
        PartyAddress.party_id,
        PartyDomain.party_id,
        PartyName.party_id,
        Headcount.party_id,
        Consent.party_id,
        Contact.organisation_id,
        Contact.person_id,
        PartyMerge.kept_id,
        NonDuplicatePair.one_id,
        Project.carrier_id,
        ProjectPartner.party_id,
        Review.person_id,
        NonDuplicatePair.other_id,
        Note.person_id,
        Message.party_id,
        Invoice.party_id,
        Registration.person_id,
        Registration.organisation_id,
        Mandate.person_id,
        Mandate.organisation_id,
        VolunteerHours.person_id,
        VolunteerHours.organisation_id,
        MeetingDecision.person_id,
        DataRequest.party_id,
        RetentionExtension.party_id,
    ),
    OnMerge.OWN_RULE: (
        Due.party_id,
        Due.membership_id,
        Payment.party_id,
        RollLine.party_id,
        RollLine.membership_id,
        ContactRole.contact_id,
    ),
    OnMerge.STAYS: (Membership.party_id, MembershipState.membership_id, PartyMerge.absorbed_id),
}


@cache
def get_merge_policies() -> dict[Column[Any], OnMerge | None]:
    """Map each foreign key to a party, membership or contact to its merge policy; None if undeclared.

    By default, rows deleted with a party follow it, and rows of sealed tables follow until their meeting is held.
    """
    target_tables = {kind.__tablename__ for kind in (Party, Membership, Contact)}
    declared = {
        (attribute.table.name, attribute.key): policy
        for policy, columns in _DECLARED_POLICIES.items()
        for attribute in columns
    }
    policies: dict[Column[Any], OnMerge | None] = {}
    for table in Base.metadata.sorted_tables:
        for column in table.columns:
            for target in {key.column.table.name for key in column.foreign_keys} & target_tables:
                default = (
                    OnMerge.UNTIL_HELD
                    if table.name in SEALED_TABLES
                    else OnMerge.FOLLOWS
                    if column.info == DELETE_WITH_PARTY
                    else None
                )
                policies[column] = declared.get(
                    (table.name, column.name), default if target == Party.__tablename__ else None
                )
    return policies
