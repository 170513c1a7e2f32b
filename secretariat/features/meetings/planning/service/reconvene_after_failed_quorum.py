"""Copy a meeting to another date after a failed quorum (AG-11)."""

from __future__ import annotations

from datetime import date, time
from typing import TypeVar

from sqlalchemy import select

from secretariat.core.i18n import _
from secretariat.db.model_base import Record
from secretariat.db.statement_cache import load_records_by
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.proxies import Proxy
from secretariat.features.meetings.models.voting import Candidate, Election, Resolution
from secretariat.features.meetings.queries.meetings import (
    load_agenda_records,
    load_document_records,
    load_meeting_statutes,
)
from secretariat.features.meetings.rules.states import SECOND_CONVOCATION
from secretariat.features.meetings.rules.vote_enums import ResolutionState

R = TypeVar("R", bound=Record)

# The id of each copy by that of its original. None maps to None, for the records that refer to nothing.
_NewIds = dict[int | None, int | None]


def create_second_meeting(
    unit: WriteUnit, first: Meeting, reference: str, held_on: date, starts: time | None
) -> Meeting:
    """Create the second meeting with the agenda, documents, resolutions and candidates of the first.

    Proxies are copied unless the statutes forbid it. Attendance, results and the online vote are not copied.
    """
    announced = {name: getattr(first, name) for name in Meeting.list_announced_columns()}
    announced.update(held_on=held_on, starts=starts, voting_link="", voting_instructions="")
    second = unit.add(
        Meeting(
            reference=reference,
            title=_("{title}, second meeting", title=first.title),
            committee_id=first.committee_id,
            kind=first.kind,
            time_zone=first.time_zone,
            convened_by=first.convened_by,
            blank_proxies=first.blank_proxies,
            rank=SECOND_CONVOCATION,
            first_meeting_id=first.id,
            **announced,
        )
    )

    new_item_ids: _NewIds = {None: None}
    for item in load_agenda_records(unit.session, first.id):
        new_item_ids[item.id] = _copy_record(unit, item, meeting_id=second.id, is_late=False).id
    for document in load_document_records(unit.session, first.id):
        _copy_record(unit, document, meeting_id=second.id)

    if load_meeting_statutes(unit.session, first).keeps_proxies:
        for proxy in load_records_by(unit.session, Proxy.meeting_id, first.id):
            if proxy.withdrawn_at is None and not proxy.is_given_in_session:
                _copy_record(unit, proxy, meeting_id=second.id, overruled_at=None)

    _copy_elections(unit, first, second, new_item_ids)
    _copy_resolutions(unit, first, second, new_item_ids)
    return second


def _copy_elections(unit: WriteUnit, first: Meeting, second: Meeting, new_item_ids: _NewIds) -> None:
    """Copy the elections with the candidates who did not withdraw."""
    for election in load_records_by(unit.session, Election.meeting_id, first.id):
        item_id = new_item_ids.get(election.agenda_item_id)
        copied = _copy_record(unit, election, meeting_id=second.id, agenda_item_id=item_id, is_closed=False)

        query = select(Candidate).where(Candidate.election_id == election.id, Candidate.withdrawn_at.is_(None))
        for candidate in unit.session.scalars(query.order_by(Candidate.id)):
            _copy_record(unit, candidate, election_id=copied.id, elected_in=None, mandate_id=None, drawn_rank=None)


def _copy_resolutions(unit: WriteUnit, first: Meeting, second: Meeting, new_item_ids: _NewIds) -> None:
    """Copy the resolutions that were not withdrawn, as still to be voted."""
    for resolution in load_records_by(unit.session, Resolution.meeting_id, first.id):
        if resolution.state is ResolutionState.WITHDRAWN:
            continue

        _copy_record(
            unit,
            resolution,
            meeting_id=second.id,
            agenda_item_id=new_item_ids.get(resolution.agenda_item_id),
            text=resolution.own_text,
            state=ResolutionState.PENDING,
            figures=None,
            explanation="",
            is_late=False,
        )


def _copy_record(unit: WriteUnit, row: R, **changes: object) -> R:
    """Add a copy of a record, overriding the columns given in ``changes``."""
    return unit.add(type(row)(**type(row).column_values(row) | changes))
