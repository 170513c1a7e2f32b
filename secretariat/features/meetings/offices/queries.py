"""Load the elections to offices of a meeting, and what their form proposes."""

from __future__ import annotations

from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.field_copying_and_validation import copy_fields
from secretariat.db.statement_cache import load_records_by
from secretariat.features.association.rules import ASSEMBLIES, MeetingKind
from secretariat.features.association.rules.statutes_in_force import SINCE_ALWAYS
from secretariat.features.committees.queries import load_mandate_rows, load_person_choices
from secretariat.features.committees.rules import GOVERNING_KINDS, CommitteeKind, MandateFunction, list_held_offices
from secretariat.features.meetings.minutes.rules.names_and_numbers import format_deciding_committee
from secretariat.features.meetings.models import Meeting
from secretariat.features.meetings.offices.models import ElectedOfficer, OfficeElection
from secretariat.features.meetings.offices.rows import ElectedOfficerRow, OfficeElectionChoices, OfficeElectionRow
from secretariat.features.meetings.voting.models import Candidate, Election
from secretariat.features.members.models import Party


def load_office_elections(session: Session, meeting_id: int) -> tuple[OfficeElectionRow, ...]:
    """Load a meeting's elections to offices, in the order in which they were recorded."""
    rows = []
    for election in load_records_by(session, OfficeElection.meeting_id, meeting_id):
        kind = MeetingKind.BOARD if election.is_by_board else session.get_one(Meeting, meeting_id).kind
        officers = load_elected_officers(session, election.id)
        elected_by = format_deciding_committee(kind, "")
        rows.append(
            copy_fields(
                OfficeElectionRow, election, elected_by=elected_by, officers=officers, leaving_ids=election.leaving_ids
            )
        )
    return tuple(rows)


def load_elected_officers(session: Session, election_id: int) -> tuple[ElectedOfficerRow, ...]:
    """Load the people elected, each once, in order of rank."""
    records_by_person: dict[int, list[ElectedOfficer]] = {}
    for record in load_records_by(session, ElectedOfficer.office_election_id, election_id):
        records_by_person.setdefault(record.person_id, []).append(record)
    return tuple(
        copy_fields(
            ElectedOfficerRow,
            records[0],
            civility=session.get_one(Party, person_id).civility,
            offices=tuple(record.function for record in records),
        )
        for person_id, records in records_by_person.items()
    )


def load_office_election_choices(session: Session, meeting_id: int) -> OfficeElectionChoices:
    meeting = session.get_one(Meeting, meeting_id)
    day = meeting.held_on
    winners = select(Candidate.person_id).join(Election).join(Meeting, Meeting.id == Election.meeting_id)
    winner_ids = set(session.scalars(winners.where(Meeting.held_on == day, Candidate.mandate_id.is_not(None))))
    all_mandates = load_mandate_rows(session, day)
    mandates = [row for row in all_mandates if row.is_sitting and row.body_kind in GOVERNING_KINDS]
    sitting_ids = {mandate.person_id for mandate in mandates}
    people = sorted(
        load_person_choices(session),
        key=lambda person: (person.person_id not in winner_ids, person.person_id not in sitting_ids),
    )
    ended_ids = {
        update[0]
        for election in load_records_by(session, OfficeElection.meeting_id, meeting_id)
        for update in (election.mandate_changes or {}).get("updated", ())
    }
    plain_members = {
        row.person_id: row.person
        for row in all_mandates
        if (row.body_kind, row.function) == (CommitteeKind.BUREAU, MandateFunction.MEMBER)
        and row.starts_on < day
        and (row.id in ended_ids or (row.ended_on or row.planned_end_on or date.max) > day)
    }
    return OfficeElectionChoices(
        plain_members=tuple(plain_members.items()),
        is_assembly=meeting.kind in ASSEMBLIES,
        elections=load_office_elections(session, meeting_id),
        people=tuple(people),
        just_elected=tuple(
            {person.person_id: person.name for person in people if person.person_id in winner_ids}.values()
        ),
        undated_offices=frozenset(
            (office, mandate.person_id)
            for mandate in mandates
            if mandate.starts_on == SINCE_ALWAYS
            for office in list_held_offices(mandate.function, mandate.given_title)
        ),
    )
