"""Calls a meeting a second time: the same agenda, documents, resolutions and candidates, on another day (AG-11)."""

from __future__ import annotations

from datetime import date, time
from typing import Any

from sqlalchemy import select

from secretariat.base.i18n import _
from secretariat.meetings import reads as meeting_reads
from secretariat.meetings.proxies.records import Proxy
from secretariat.meetings.records import Meeting
from secretariat.meetings.voting.records import Candidate, Election, Resolution
from secretariat.meetings.voting.rules.words import ElectionKind, ResolutionState
from secretariat.store.base import Record
from secretariat.store.units import WriteUnit


def second_meeting(unit: WriteUnit, first: Meeting, reference: str, held_on: date, starts: time) -> Meeting:
    """Add the second meeting with everything that is put to it; what happened at the first stays there."""
    announced = {name: getattr(first, name) for name in Meeting.announced()} | {"held_on": held_on, "starts": starts}
    made = unit.add(
        Meeting(
            reference=reference,
            title=_("{title}, second meeting", title=first.title),
            body_id=first.body_id,
            kind=first.kind,
            time_zone=first.time_zone,
            convened_by=first.convened_by,
            rank=2,
            first_meeting_id=first.id,
            **announced,
        )
    )
    items: dict[int | None, int | None] = {None: None}
    for item in meeting_reads.agenda_records(unit.session, first.id):
        items[item.id] = _copy(unit, item, meeting_id=made.id, is_late=False).id
    for document in meeting_reads.document_records(unit.session, first.id):
        _copy(unit, document, meeting_id=made.id)
    if meeting_reads.statutes_of(unit.session, first).proxies_carry_over:
        for proxy in _of(unit, Proxy, first.id):
            if proxy.withdrawn_at is None and not proxy.is_given_in_session:
                _copy(unit, proxy, meeting_id=made.id)
    lists: dict[int | None, int | None] = {None: None}
    for election in _of(unit, Election, first.id):
        copied = _copy(
            unit, election, meeting_id=made.id, agenda_item_id=items.get(election.agenda_item_id), is_closed=False
        )
        query = select(Candidate).where(Candidate.election_id == election.id, Candidate.withdrawn_at.is_(None))
        for candidate in unit.session.scalars(query.order_by(Candidate.id)):
            _copy(unit, candidate, election_id=copied.id, elected_in=None, mandate_id=None, drawn_rank=None)
        if election.kind is ElectionKind.TOGETHER:
            lists[election.id] = copied.id
    for resolution in _of(unit, Resolution, first.id):
        if resolution.state is not ResolutionState.WITHDRAWN and resolution.election_id in lists:
            _copy(
                unit,
                resolution,
                meeting_id=made.id,
                agenda_item_id=items.get(resolution.agenda_item_id),
                state=ResolutionState.PENDING,
                opened_at=None,
                closed_at=None,
                figures=None,
                explanation="",
                is_late=False,
                earlier=None,
                settled="",
                election_id=lists[resolution.election_id],
            )
    return made


def _of(unit: WriteUnit, kind: Any, meeting_id: int) -> Any:
    return unit.session.scalars(select(kind).where(kind.meeting_id == meeting_id).order_by(kind.id)).all()


def _copy(unit: WriteUnit, row: Record, **changes: Any) -> Any:
    """The same row once more, with other values where ``changes`` gives them."""
    return unit.add(type(row)(**type(row).told_by(row) | changes))
