"""Load the facts of a meeting from which its minutes are written."""

from __future__ import annotations

import re
from datetime import date, timedelta

from sqlalchemy.orm import Session

from secretariat.core.field_copying import copy_fields
from secretariat.db.statement_cache import load_records_by
from secretariat.features.association import queries as association_queries
from secretariat.features.association.letterhead_data import format_registered_address
from secretariat.features.association.rows import AssociationDetail
from secretariat.features.association.rules.statutes_in_force import resolve_statutes, select_rules_in_force
from secretariat.features.mail.models import Mailing, Message
from secretariat.features.meetings.minutes.queries.attendance_facts import MeetingAttendance
from secretariat.features.meetings.minutes.queries.vote_facts import load_vote_facts
from secretariat.features.meetings.minutes.rows import MinutesHeader
from secretariat.features.meetings.minutes.rules.meeting_facts import AnnexFact, MeetingFacts
from secretariat.features.meetings.models.meetings import Annex, Meeting, MeetingAgendaItem
from secretariat.features.meetings.queries.convocation_progress import load_former_convocation_ways
from secretariat.features.meetings.queries.convocation_send_log import select_current_convocations
from secretariat.features.meetings.queries.meetings import (
    find_failed_quorum_date,
    load_agenda_records,
    load_announced_item_ids,
    load_minutes_association,
)
from secretariat.features.meetings.rows import MeetingDetail
from secretariat.features.meetings.rules.convocation import VERBAL_CONVOCATION
from secretariat.features.meetings.rules.states import MeetingState
from secretariat.features.meetings.text.name_formatting import prefix_with_to
from secretariat.features.members.rules.members import Channel


def load_meeting_facts(
    session: Session, meeting: Meeting, detail: MeetingDetail, attendance: MeetingAttendance, header: MinutesHeader
) -> MeetingFacts:
    """Load all that the program writes in a meeting's minutes."""
    association = load_minutes_association(session, meeting.id)
    names = attendance.names
    days, channels = _load_convocation_dates(session, meeting)
    is_convened = bool(days or meeting.convocation_channel or detail.issued_count or detail.postponements)
    agenda = _load_convened_items(session, meeting) if is_convened else []
    votes = load_vote_facts(session, meeting, attendance, {item.id for item in agenda})
    quorum = attendance.build_quorum(None, attendance.statutes)

    return MeetingFacts(
        association=association.name,
        has_organisations=association.member_kind.has_organisations,
        registered_office=_format_registered_office(association),
        kind=meeting.kind,
        title=meeting.title,
        committee=detail.committee,
        held_on=meeting.held_on,
        starts=meeting.starts,
        rank=meeting.rank,
        place=detail.place,
        is_remote_possible=bool(meeting.video_link),
        convened_by=meeting.convened_by,
        failed_on=find_failed_quorum_date(session, meeting),
        convened_on=days,
        former_ways=load_former_convocation_ways(session, meeting.id) if detail.postponements else (),
        postponements=detail.postponements,
        channels=channels,
        is_convened_verbally=not channels and meeting.convocation_channel == VERBAL_CONVOCATION,
        documents=detail.attached_titles,
        agenda=tuple(item.title for item in agenda),
        chair=names.format_signer(header.chair),
        secretary=names.format_signer(header.secretary),
        scrutineers=tuple(filter(None, map(names.format_typed_name, re.split(r"[,;]| et ", header.scrutineers)))),
        attendance=attendance.build_opening_fact(),
        lists_attendees=meeting.lists_attendees,
        movements=attendance.list_movements({vote.key: vote.subject.title for vote in votes}),
        quorum=quorum,
        second_needs_no_quorum=attendance.statutes.second_without_quorum,
        is_quorum_unknown=attendance.statutes.quorum is None and not _is_no_quorum_confirmed(session, meeting),
        has_failed=meeting.state is MeetingState.QUORUM_FAILED,
        went_ahead=meeting.went_ahead or any(not vote.subject.is_missing for vote in votes),
        votes=votes,
        annexes=load_annexes(session, meeting.id),
    )


def _load_convened_items(session: Session, meeting: Meeting) -> list[MeetingAgendaItem]:
    """Load the items that the convocation announced, or that a corrected one added in time (AG-10)."""
    added_ids = load_announced_item_ids(session, meeting)
    return [item for item in load_agenda_records(session, meeting.id) if not item.is_late or item.id in added_ids]


def _format_registered_office(association: AssociationDetail) -> str:
    """Format the association's address, or else only its town, e.g. « à Lyon »."""
    if association.street or association.locality:
        return format_registered_address(association)
    return prefix_with_to(association.city)


def load_annexes(session: Session, meeting_id: int) -> tuple[AnnexFact, ...]:
    """Load the files attached to a meeting's minutes, numbered from 1."""
    records = load_records_by(session, Annex.meeting_id, meeting_id)
    return tuple(copy_fields(AnnexFact, annex, number=number) for number, annex in enumerate(records, start=1))


def _is_no_quorum_confirmed(session: Session, meeting: Meeting) -> bool:
    """Return whether the user recorded that the statutes set no quorum; no answer does not count.

    The previous date is checked too: a quorum in force from the meeting's date was adopted at that meeting.
    """
    recorded = association_queries.load_statute_rows(session)
    return any(
        "quorum" in select_rules_in_force(recorded, meeting.kind, day)
        and resolve_statutes(recorded, meeting.kind, day).quorum is None
        for day in (meeting.held_on, meeting.held_on - timedelta(days=1))
    )


def _load_convocation_dates(session: Session, meeting: Meeting) -> tuple[tuple[date, ...], tuple[Channel, ...]]:
    """Load the (dates, channels) of the convocations sent, falling back to the convening date."""
    query = select_current_convocations(meeting.id, Message.sent_on, Message.channel).where(
        Mailing.is_erratum.is_(False), Message.sent_on.is_not(None)
    )
    rows = list(session.execute(query))

    days = sorted({sent_on for sent_on, _channel in rows})
    if not days:
        entered = () if meeting.convened_on is None else (meeting.convened_on,)
        return entered, tuple(channel for channel in Channel if channel.value == meeting.convocation_channel)

    used = {channel for _sent_on, channel in rows}
    return tuple(days), tuple(channel for channel in Channel if channel in used)
