"""Load what the user entered in a meeting's minutes, or what a new page starts with."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import replace
from datetime import date
from typing import NamedTuple

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _, for_document
from secretariat.core.rich_text import escape_markdown_inline
from secretariat.features.association.rules import MeetingKind
from secretariat.features.committees.rows import MandateRow
from secretariat.features.committees.rules import MandateFunction
from secretariat.features.meetings.decisions.queries import load_earlier_tasks
from secretariat.features.meetings.decisions.text import format_task_line
from secretariat.features.meetings.minutes.queries.last_version import find_last_document
from secretariat.features.meetings.minutes.queries.minutes import load_annexes
from secretariat.features.meetings.minutes.queries.vote_facts import load_votes
from secretariat.features.meetings.minutes.rows import FollowedTask, MinutesHeader
from secretariat.features.meetings.minutes.rules.paragraphs import format_markdown_heading
from secretariat.features.meetings.models.meetings import Meeting, MeetingMinutes
from secretariat.features.meetings.models.voting import Election, Resolution
from secretariat.features.meetings.queries.meetings import (
    load_agenda_records,
    load_minutes_kind,
    load_minutes_record,
    load_minutes_row,
)
from secretariat.features.meetings.queries.signatories import CHAIRING_OFFICES, find_officer, select_attending
from secretariat.features.meetings.rules.minutes_text import (
    arrange_blocks,
    format_block,
    join_paragraphs,
    list_block_keys,
)
from secretariat.features.meetings.rules.states import MeetingState
from secretariat.features.meetings.voting.service.vote_removal import load_unprepared_items
from secretariat.features.tasks.models import Task


def load_text(session: Session, meeting: Meeting) -> str:
    """Load the text of draft minutes, with exactly one block for each vote and annex."""
    votes = load_votes(session, meeting)
    keys = [*votes, *(annex.key for annex in load_annexes(session, meeting.id))]
    minutes = load_minutes_record(session, meeting.id)
    text = _propose_text(session, meeting, votes) if minutes is None else minutes.body

    placed = [key for key in list_block_keys(text) if key in keys]
    return arrange_blocks(text, list(dict.fromkeys((*placed, *keys))))


def _propose_text(session: Session, meeting: Meeting, votes: Mapping[str, Resolution | Election]) -> str:
    """Write a heading for each item of the agenda, with the blocks of its votes, and for each other vote."""
    if meeting.state is MeetingState.QUORUM_FAILED:
        return ""  # Nothing was discussed.

    paragraphs = []
    part = None
    for number, item in enumerate(load_agenda_records(session, meeting.id), start=1):
        if meeting.kind is MeetingKind.MIXED and item.part is not part:
            part = item.part
            paragraphs.append(format_markdown_heading(for_document(_(part.label)), 1))
        paragraphs.append(format_markdown_heading(f"{number}. {escape_markdown_inline(item.title)}"))
        paragraphs += [format_block(key) for key, vote in votes.items() if vote.agenda_item_id == item.id]

    for key, vote in votes.items():
        if vote.agenda_item_id is None:
            paragraphs += [format_markdown_heading(escape_markdown_inline(vote.title)), format_block(key)]
    return join_paragraphs(paragraphs)


def load_stored_header(session: Session, meeting: Meeting) -> MinutesHeader:
    minutes = load_minutes_row(session, meeting.id)
    return MinutesHeader(
        kind=load_minutes_kind(session, meeting),
        held_on=meeting.held_on,
        starts=meeting.starts,
        place=", ".join(filter(None, (meeting.room, meeting.street, meeting.city))),
        chair=minutes.chaired_by,
        secretary=minutes.secretary,
        scrutineers=minutes.scrutineers,
        closes=minutes.closes,
    )


def propose_signatories(header: MinutesHeader, officers: Iterable[MandateRow], present: Iterable[str]) -> MinutesHeader:
    """Until a chair is named, propose the president and the secretary if they are ticked as present."""
    if header.chair:
        return header

    attending = select_attending(officers, present)
    return replace(
        header,
        chair=find_officer(attending, *CHAIRING_OFFICES),
        secretary=header.secretary or find_officer(attending, MandateFunction.SECRETARY),
    )


def load_followed_tasks(session: Session, meeting: Meeting) -> tuple[FollowedTask, ...]:
    """Load the to-dos of earlier meetings, until one of them has reported them as done.

    Minutes that were finished once keep those that they reported.
    """
    minutes = load_minutes_record(session, meeting.id)
    if minutes is not None and find_last_document(session, meeting.id) is not None:
        return _read_followed_tasks(minutes)

    earlier = _load_earlier_meetings(session, meeting)
    reported_ids = {
        task.id for row in earlier if row.minutes for task in _read_followed_tasks(row.minutes) if task.is_done
    }
    last_held_on = earlier[-1].meeting.held_on if earlier else date.min

    def is_settled(task: Task) -> bool:
        return task.done_at is not None and (task.id in reported_ids or task.done_at.date() < last_held_on)

    return tuple(
        FollowedTask(id=task.id, text=format_task_line(task), since=since, is_done=task.done_at is not None)
        for task, since in load_earlier_tasks(session, meeting)
        if not is_settled(task)
    )


def _read_followed_tasks(minutes: MeetingMinutes) -> tuple[FollowedTask, ...]:
    return tuple(
        FollowedTask(id=id_, text=text, since=date.fromisoformat(since), is_done=is_done)
        for id_, text, since, is_done in (minutes.links or {}).get("followed", ())
    )


class _EarlierMeeting(NamedTuple):
    meeting: Meeting
    minutes: MeetingMinutes | None


def _load_earlier_meetings(session: Session, meeting: Meeting) -> list[_EarlierMeeting]:
    """Load the committee's meetings before this one with their minutes, oldest first."""
    query = (
        select(Meeting, MeetingMinutes)
        .outerjoin(MeetingMinutes, MeetingMinutes.meeting_id == Meeting.id)
        .where(Meeting.committee_id == meeting.committee_id, Meeting.state != MeetingState.CANCELLED)
        .order_by(Meeting.held_on, Meeting.id)
    )
    return [
        _EarlierMeeting(other, minutes)
        for other, minutes in session.execute(query)
        if (other.held_on, other.id) < (meeting.held_on, meeting.id)
    ]


def has_unprepared_votes(session: Session, meeting: Meeting) -> bool:
    """Return whether a first draft lacks the block of a vote that its agenda announces."""
    is_called_off = meeting.state in (MeetingState.QUORUM_FAILED, MeetingState.CANCELLED)
    if is_called_off or find_last_document(session, meeting.id) is not None:
        return False
    return bool(load_unprepared_items(session, meeting.id))
