"""Load the members of an assembly on a date, with the facts that decide their right to vote."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from typing import NamedTuple

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.date_arithmetic import add_months
from secretariat.core.i18n import N_, Reason
from secretariat.db.statement_cache import alias
from secretariat.features.association.queries import load_member_kind
from secretariat.features.dues.queries import load_dues_statuses
from secretariat.features.dues.rules.settlement import DuesStatusResult
from secretariat.features.meetings.rules.electoral_roll import (
    Voter,
)
from secretariat.features.members.models import Category, College, Guardianship, Membership, Party
from secretariat.features.members.queries.assembly_members import (
    CONVENED_STATES,
    keep_meeting_members,
    load_assembly_members,
)
from secretariat.features.members.queries.membership_history_completeness import (
    load_undated_entries_after,
    precedes_member_list,
)
from secretariat.features.members.queries.role_holders import find_contact_by_role, load_role_holders
from secretariat.features.members.queries.season_members import load_members_on
from secretariat.features.members.rules.age import is_younger_than
from secretariat.features.members.rules.family_mail import format_guardian_name
from secretariat.features.members.rules.members import ContactRoleKind, Gender, PartyKind, State, infer_gender
from secretariat.features.members.season_rows import SeasonMember


class ChildMember(NamedTuple):
    """Describe a member under a given age; ``guardian`` is a name, empty if none is recorded."""

    name: str
    is_female: bool
    guardian: str
    guardian_id: int | None


def load_children(session: Session, age: int, on: date) -> dict[int, ChildMember]:
    """Load the members under an age on a date, by party id in order of name; none if members are organisations."""
    guardian = alias(Party, "guardian")
    query = (
        select(Party.id, Party.name, Party.civility, Party.born_on, guardian)
        .join(Membership, Membership.party_id == Party.id)
        .outerjoin(Guardianship, Guardianship.minor_id == Party.id)
        .outerjoin(guardian, guardian.id == Guardianship.guardian_id)
        .where(
            Party.kind == PartyKind.PERSON,
            Party.born_on >= add_months(on, -12 * age),
        )
        .order_by(Party.sort_key, Party.id)
    )

    children = {}
    for party_id, name, civility, born_on, adult in session.execute(query):
        if is_younger_than(age, born_on, on):
            guardian_name = format_guardian_name(adult.civility, adult.first_name, adult.name) if adult else ""
            is_female = infer_gender(civility) is Gender.WOMAN
            children[party_id] = ChildMember(name, is_female, guardian_name, adult.id if adult else None)
    if not children or not load_member_kind(session).has_persons:
        return {}

    members = load_assembly_members(session, on, list(children))
    return {party_id: child for party_id, child in children.items() if party_id in members}


def load_voters(session: Session, on: date, checks_dues: bool, *, held_on: date) -> list[Voter]:
    """Load the active and suspended members on a date, with their unpaid dues if ``checks_dues``.

    Members who have left by ``held_on``, or who joined for a later season, are excluded.
    """
    members = _load_roll_members(session, on, held_on)
    later_entries = _load_later_entries(session, members, held_on)
    rates = {row.id: row for row in session.scalars(select(Category))}
    dues_statuses = load_dues_statuses(session, on) if checks_dues else {}
    people = load_role_holders(session, on)

    # Select plain columns for speed: every forecast may read ten thousand members.
    query = (
        select(Membership.id, Membership.party_id, Membership.number, Membership.admitted_on, Membership.admitted_by)
        .add_columns(Party.name, Party.sort_key, Party.kind, College.name)
        .join(Party, Party.id == Membership.party_id)
        .outerjoin(College, College.id == Membership.college_id)
    )

    voters = []
    for row in session.execute(query):
        membership_id, party_id, number, admitted_on, admitted_by, name, sort_key, kind, college = row
        member = members.get(membership_id)
        if member is None:
            continue

        rate = rates[member.category_id]
        is_voting, votes = rate.get_voting_right(on)
        representative = find_contact_by_role(people.get(party_id, ()), ContactRoleKind.REPRESENTATIVE)
        voters.append(
            Voter(
                membership_id=membership_id,
                party_id=party_id,
                number=number,
                name=name,
                sort_key=sort_key,
                category=rate.name,
                is_voting_category=is_voting,
                votes=votes,
                representative=representative.name if representative else "",
                representative_id=representative.person_id if representative else None,
                college=college or "",
                joined_on=member.joined_on,
                entered_later_on=later_entries.get(membership_id),
                is_suspended=member.state is State.SUSPENDED,
                unpaid=_build_unpaid_reason(dues_statuses.get(party_id)),
                # Older memberships record the admitting committee, but often no date.
                is_admission_decided=admitted_on <= on if admitted_on is not None else bool(admitted_by),
                is_organisation=kind is PartyKind.ORGANISATION,
            )
        )
    return voters


def _load_roll_members(session: Session, on: date, held_on: date) -> dict[int, SeasonMember]:
    """Load by membership id those on the roll, with their state and rate on the reference date ``on``."""
    by_day = {day: load_members_on(session, day) for day in {on, held_on}}
    last_day = max(on, held_on)

    members = {}
    for party_id, member in keep_meeting_members(session, by_day[last_day], last_day).items():
        # Somebody who came back between the two days is listed like a newcomer.
        assessed = by_day[on][party_id]
        if assessed.membership_id != member.membership_id:
            assessed = member
        if assessed.state in CONVENED_STATES:
            members[member.membership_id] = member._replace(state=assessed.state, category_id=assessed.category_id)
    return members


def _load_later_entries(session: Session, members: Mapping[int, SeasonMember], held_on: date) -> dict[int, date]:
    """Load by membership id the day of entry of the newcomers entered after a meeting without a joining date."""
    entries = load_undated_entries_after(session, held_on)
    later = {membership_id: day for membership_id, day in entries.items() if membership_id in members}

    # If the list itself was entered after the meeting, a day of entry says nothing about joining.
    are_most_entered_later = 2 * len(later) > len(members)
    if not later or are_most_entered_later or precedes_member_list(session, held_on):
        return {}
    return later


def _build_unpaid_reason(status: DuesStatusResult | None) -> Reason | None:
    """Explain why dues bar a vote, using only strings so that a frozen roll can store the reason."""
    if status is None or status.is_up_to_date:
        return None
    message, values = status.reason
    if all(isinstance(value, str) for value in values.values()):
        return message, dict(values)
    return N_("{year} dues partly paid"), {"year": str(values.get("year", status.year))}
