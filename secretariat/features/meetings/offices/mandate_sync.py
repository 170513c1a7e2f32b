"""Keep the mandates in step with the elections to offices."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from datetime import date

from sqlalchemy import select

from secretariat.db.statement_cache import find_record_by, load_records_by
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.rules.statutes_in_force import SINCE_ALWAYS
from secretariat.features.committees.models import Mandate
from secretariat.features.committees.officer_changes import seat_officers, unseat_officers
from secretariat.features.committees.rules import MandateFunction
from secretariat.features.meetings.models import Meeting
from secretariat.features.meetings.offices.models import ElectedOfficer, OfficeElection
from secretariat.features.meetings.rules import LOCKED_MINUTES, MeetingState

_NEW_MANDATE = (Mandate.__tablename__, "insert")


@contextmanager
def reapply_office_elections(unit: WriteUnit, since: date) -> Iterator[None]:
    """Reverse the elections to offices held from ``since`` on, run the block, then apply them again in date order.

    The mandates then do not depend on the order in which facts were typed. Signed meetings are left as they are.
    """
    query = (
        select(OfficeElection, Meeting)
        .join(Meeting, Meeting.id == OfficeElection.meeting_id)
        .where(Meeting.held_on >= since, Meeting.minutes_state.not_in(LOCKED_MINUTES))
        .order_by(Meeting.held_on, OfficeElection.id)
    )
    if unit.session.info.get("reapplies_offices"):  # An enclosing block applies them at its end.
        yield
        return
    applied = [(changes["day"], row.id, row) for row in unit.session.scalars(query) if (changes := row.applied_changes)]
    for _day, _id, election in sorted(applied, reverse=True):
        unseat_officers(unit, election.mandate_changes or {})
        election.mandate_changes = {"leaving": sorted(election.leaving_ids)}
    unit.session.info["reapplies_offices"] = True
    try:
        yield
    finally:
        del unit.session.info["reapplies_offices"]
    for election, meeting in unit.session.execute(query.where(Meeting.state != MeetingState.CANCELLED)).all():
        officers = load_records_by(unit.session, ElectedOfficer.office_election_id, election.id)
        elected: dict[int, list[MandateFunction]] = {}
        for officer in officers:
            elected.setdefault(officer.person_id, []).append(officer.function)
        newcomer_ids = {officer.person_id for officer in officers if officer.is_newcomer}
        leaving_ids = sorted(election.leaving_ids)
        changes = seat_officers(unit, meeting.held_on, elected, newcomer_ids=newcomer_ids, leaving_ids=leaving_ids)
        election.mandate_changes = changes | {"leaving": leaving_ids}
    unit.session.flush()


def delete_office_elections(unit: WriteUnit, meeting: Meeting, elections: Sequence[OfficeElection]) -> None:
    """Delete elections of an unsigned meeting, and give the offices back to their former holders."""
    with reapply_office_elections(unit, meeting.held_on):
        for election in elections:
            delete_elected_officers(unit, election)
            unit.delete(election)


def delete_elected_officers(unit: WriteUnit, election: OfficeElection) -> None:
    for officer in load_records_by(unit.session, ElectedOfficer.office_election_id, election.id):
        unit.delete(officer)


def sync_office_elections(unit: WriteUnit) -> None:
    """Apply elections again after their meeting was moved or cancelled, or the former officers were entered."""
    if unit.kind != "do":
        return
    entered = [change.first_id for change in unit.row_changes if (change.table, change.operation) == _NEW_MANDATE]
    if entered and unit.session.scalar(
        select(Mandate.id).where(Mandate.id.in_(entered), Mandate.starts_on == SINCE_ALWAYS).limit(1)
    ):
        with reapply_office_elections(unit, SINCE_ALWAYS):
            pass
    for meeting_id in unit.find_changed_rows(Meeting, "held_on", "state"):
        if (election := find_record_by(unit.session, OfficeElection.meeting_id, meeting_id)) is None:
            continue
        meeting, changes = unit.get(Meeting, meeting_id), election.applied_changes
        applied_on = date.fromisoformat(changes["day"]) if changes else None
        if applied_on != (None if meeting.state is MeetingState.CANCELLED else meeting.held_on):
            with reapply_office_elections(unit, min(meeting.held_on, applied_on or date.max)):
                pass
