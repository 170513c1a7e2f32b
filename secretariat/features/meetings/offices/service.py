"""Record, correct and remove elections to offices."""

from __future__ import annotations

from sqlalchemy import select

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.base_service import BaseService, query_method
from secretariat.features.association.rules import ASSEMBLIES, MeetingKind
from secretariat.features.committees.officer_changes import resolve_officers
from secretariat.features.meetings import queries as meeting_queries
from secretariat.features.meetings.minutes.rules.fact_placeholders import MinutesEntryKind, build_entry_key
from secretariat.features.meetings.minutes.service.save_text_and_annexes import (
    lock_unsigned_meeting,
    place_fact,
    replace_awaited_reference,
)
from secretariat.features.meetings.models import Meeting, MeetingAgendaItem
from secretariat.features.meetings.offices import queries
from secretariat.features.meetings.offices.commands import SaveOfficeElection
from secretariat.features.meetings.offices.mandate_sync import (
    delete_elected_officers,
    delete_office_elections,
    reapply_office_elections,
)
from secretariat.features.meetings.offices.models import ElectedOfficer, OfficeElection
from secretariat.features.meetings.offices.text import is_office_election_title
from secretariat.features.meetings.rules import MeetingState
from secretariat.features.meetings.voting.service.resolution_setup import delete_placeholder_resolutions
from secretariat.features.members.models import Party


class OfficeElectionsService(BaseService):
    """Record who a meeting elected president, treasurer, secretary or to another office."""

    elections = query_method(queries.load_office_elections)
    choices = query_method(queries.load_office_election_choices)

    def save(self, command: SaveOfficeElection) -> int:
        """Record or correct an election, with its mandates and signatories, and return its id.

        Raises ``UserError`` if the meeting elected nobody or its minutes are signed.
        """
        with self._store.write(N_("Election of officers recorded")) as unit:
            meeting = self._lock_meeting(unit, command.meeting_id)
            self._check_may_elect(unit, meeting)
            if command.id is None:
                election = OfficeElection(agenda_item_id=command.agenda_item_id or _find_waiting_item(unit, meeting))
            else:
                election = unit.load(OfficeElection, command.id, command.version)
            values = OfficeElection.column_values(command) | {
                "agenda_item_id": command.agenda_item_id or election.agenda_item_id,
                "is_by_board": command.is_by_board and meeting.kind in ASSEMBLIES,
            }
            with reapply_office_elections(unit, meeting.held_on):
                for name, value in values.items():
                    setattr(election, name, value)
                election.mandate_changes = {"leaving": sorted(command.leaving_ids)}
                delete_elected_officers(unit, unit.add(election))
                for person_id, offices in resolve_officers(unit, command.officers).items():
                    for office in offices:
                        unit.add(
                            ElectedOfficer(
                                office_election_id=election.id,
                                person_id=person_id,
                                name=unit.get(Party, person_id).name,
                                function=office,
                                is_newcomer=person_id in command.newcomer_ids,
                            )
                        )
            item = election.agenda_item_id and unit.get(MeetingAgendaItem, election.agenda_item_id)
            if item and is_office_election_title(item.title):
                delete_placeholder_resolutions(unit, meeting.id, item.id)
            if meeting_queries.load_minutes_record(unit.session, meeting.id):
                key = build_entry_key(MinutesEntryKind.OFFICES, election.id)
                replace_awaited_reference(unit, meeting, election.agenda_item_id, key)
                if command.spot is not None and command.id is None and not item:
                    place_fact(unit, meeting, key, command.spot, self._today(unit))
            return election.id

    def remove(self, election_id: int) -> None:
        """Remove an election and give the offices back to their former holders."""
        with self._store.write(N_("Election of officers removed")) as unit:
            election = unit.get(OfficeElection, election_id)
            delete_office_elections(unit, self._lock_meeting(unit, election.meeting_id), [election])

    def _lock_meeting(self, unit: WriteUnit, meeting_id: int) -> Meeting:
        """Lock a meeting, and mark its minutes as changed so that nobody signs what they have not read."""
        meeting = lock_unsigned_meeting(unit, meeting_id)
        if minutes := meeting_queries.load_minutes_record(unit.session, meeting_id):
            unit.touch(minutes)
        return meeting

    def _check_may_elect(self, unit: WriteUnit, meeting: Meeting) -> None:
        if meeting.kind is MeetingKind.COMMISSION:
            raise UserError(N_("Officers are elected by the assembly, the board or the executive committee."))
        if meeting.state in (MeetingState.CANCELLED, MeetingState.QUORUM_FAILED):
            raise UserError(N_("Cannot add a vote: the meeting has not taken place, was cancelled or had no quorum."))
        if meeting.held_on > self._today(unit) and meeting.state in (MeetingState.DRAFT, MeetingState.CONVENED):
            raise UserError(N_("“{title}” has not taken place yet. Change its date first."), title=meeting.title)


def _find_waiting_item(unit: WriteUnit, meeting: Meeting) -> int | None:
    done = set(
        unit.session.scalars(select(OfficeElection.agenda_item_id).where(OfficeElection.meeting_id == meeting.id))
    )
    items = meeting_queries.load_agenda_records(unit.session, meeting.id)
    return next((item.id for item in items if item.id not in done and is_office_election_title(item.title)), None)
