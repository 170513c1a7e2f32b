"""Load the facts of a meeting from which its minutes are written."""

from __future__ import annotations

from datetime import date, datetime, time, timedelta

from sqlalchemy.orm import Session

from secretariat.core.field_copying import copy_fields
from secretariat.core.i18n import document_language
from secretariat.db.statement_cache import load_records_by
from secretariat.features.association import queries as association_queries
from secretariat.features.association.letterhead_data import format_registered_address
from secretariat.features.association.rows import AssociationDetail
from secretariat.features.association.rules.statutes_in_force import resolve_statutes, select_rules_in_force
from secretariat.features.mail.models import Mailing, Message
from secretariat.features.meetings.decisions import queries as decision_queries
from secretariat.features.meetings.minutes.queries.attendance import AttendanceTimeline
from secretariat.features.meetings.minutes.queries.attendance_facts import build_quorum_fact, load_attendance_fact
from secretariat.features.meetings.minutes.queries.participant_names import ParticipantNames, format_presenter
from secretariat.features.meetings.minutes.queries.vote_facts import VoteFactsLoader
from secretariat.features.meetings.minutes.rules.meeting_facts import (
    OFF_AGENDA_NUMBER,
    AnnexFact,
    AwaitedFact,
    DecisionFact,
    ItemFact,
    MeetingFacts,
    NoteFact,
    PauseFact,
)
from secretariat.features.meetings.minutes.rules.minutes_generator import render_minutes
from secretariat.features.meetings.models.meetings import Annex, Meeting, MeetingAgendaItem
from secretariat.features.meetings.queries import live_meeting as live_meeting_queries
from secretariat.features.meetings.queries.advance_voters import add_advance_voters
from secretariat.features.meetings.queries.convocation_progress import load_former_convocation_ways
from secretariat.features.meetings.queries.convocation_send_log import select_current_convocations
from secretariat.features.meetings.queries.meetings import (
    find_failed_quorum_date,
    load_agenda_records,
    load_attendance_records,
    load_minutes_association,
    load_minutes_row,
)
from secretariat.features.meetings.queries.quorum import load_opening_snapshot, rewind_to_opening
from secretariat.features.meetings.rows import AgendaRow, LiveMeetingDetail
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject
from secretariat.features.meetings.rules.agenda_titles import is_office_election_title
from secretariat.features.meetings.rules.convocation import VERBAL_CONVOCATION
from secretariat.features.meetings.rules.states import Ballot, MeetingState
from secretariat.features.meetings.text.name_formatting import prefix_with_to
from secretariat.features.meetings.text.notice_periods import format_notice_warning
from secretariat.features.meetings.voting.queries.import_descriptions import describe_vote_imports
from secretariat.features.members.rules.members import Channel


@document_language()
def load_meeting_facts(session: Session, meeting: Meeting, *, now: datetime, today: date) -> MeetingFacts:
    """Load all the data for a meeting's minutes. Proclaimed votes use their stored figures."""
    association = load_minutes_association(session, meeting.id)
    detail = live_meeting_queries.load_live_meeting_detail(session, meeting, now=now, today=today, reads_codes=False)
    detail = add_advance_voters(session, detail)
    names = ParticipantNames(session, detail)
    timeline = AttendanceTimeline(detail, names)
    minutes = load_minutes_row(session, meeting.id)

    opening_detail = rewind_to_opening(session, detail)
    opening = load_opening_snapshot(session, meeting, detail)
    attended = list(load_attendance_records(session, meeting.id))
    quorum = build_quorum_fact(opening_detail, opening)
    votes = VoteFactsLoader(session, meeting, detail, names, timeline, quorum)
    items = _load_items(session, meeting, detail, names, votes, now=now, today=today)
    days, channels = _load_convocation_dates(session, meeting)

    first = detail.officers[0]
    last = detail.officers[-1]
    has_successor = len(detail.officers) > 1
    # The saved minutes name their signer, who also chaired the opening unless somebody took over.
    typed_chair = names.format_typed_name(first.chaired_by or ("" if has_successor else minutes.chaired_by))

    return MeetingFacts(
        association=association.name,
        has_organisations=association.member_kind.has_organisations,
        kind=meeting.kind,
        title=meeting.title,
        registered_office=_format_registered_office(association),
        body=detail.meeting.body,
        held_on=meeting.held_on,
        starts=meeting.starts,
        rank=meeting.rank,
        place=detail.meeting.place,
        is_remote_possible=bool(meeting.video_link),
        convened_by=meeting.convened_by,
        failed_on=find_failed_quorum_date(session, meeting),
        convened_on=days,
        former_ways=load_former_convocation_ways(session, meeting.id) if detail.meeting.postponements else (),
        postponements=detail.meeting.postponements,
        notice_warning=format_notice_warning(detail.meeting),
        channels=channels,
        is_convened_verbally=not channels and meeting.convened_way == VERBAL_CONVOCATION,
        documents=detail.meeting.attached_titles,
        agenda=tuple(item.title for item in detail.meeting.agenda),
        opened_at=timeline.to_local_time(detail.opened_at) if detail.opened_at else None,
        closed_at=_get_closing_time(meeting, detail, timeline, has_attendance=bool(attended or meeting.totals)),
        chair=names.add_office(typed_chair or names.format_chair(first)),
        secretary=names.add_office(names.format_typed_name(first.secretary or last.secretary or minutes.secretary)),
        tellers=_format_tellers(detail.tellers, names),
        attendance=load_attendance_fact(session, detail, opening_detail, opening, attended, timeline),
        online=describe_vote_imports(session, meeting, detail.closed_at),
        quorum=quorum,
        second_needs_no_quorum=detail.statutes.second_without_quorum,
        is_quorum_unknown=detail.figures.threshold is None and not _is_no_quorum_confirmed(session, meeting),
        has_failed=meeting.state is MeetingState.QUORUM_FAILED,
        is_held=meeting.state is MeetingState.CLOSED,
        went_ahead=meeting.went_ahead or detail.opened_at is not None or detail.meeting.has_results,
        notes=_build_notes(detail, None, now),
        items=items,
        off_agenda_item=_build_off_agenda_item(votes),
        pauses=_build_pauses(detail, timeline),
        last_movements=timeline.pop_movements_until(detail.closed_at, is_vote=False),
        decisions=tuple(
            copy_fields(DecisionFact, row)
            for row in decision_queries.load_decision_rows(session, meeting_id=meeting.id)
        ),
        last_chair=names.add_office(names.format_chair(last)) if has_successor else None,
        last_secretary=names.add_office(names.format_typed_name(last.secretary)) if has_successor else None,
        annexes=load_annexes(session, meeting.id),
        time_zone=meeting.time_zone,
    )


def _get_closing_time(
    meeting: Meeting, detail: LiveMeetingDetail, timeline: AttendanceTimeline, *, has_attendance: bool
) -> time | None:
    """Return when a live meeting was closed; for any other, its entered end once its attendance is recorded."""
    if detail.closed_at:
        return timeline.to_local_time(detail.closed_at)
    return meeting.ends if has_attendance else None


def _format_registered_office(association: AssociationDetail) -> str:
    """Format the association's address, or else only its town, e.g. « à Lyon »."""
    if association.street or association.locality:
        return format_registered_address(association)
    return prefix_with_to(association.city)


def _format_tellers(typed_names: str, names: ParticipantNames) -> str:
    tellers = [names.format_typed_name(name) for name in typed_names.split(", ")]
    return ", ".join(teller.text for teller in tellers if teller)


def _load_items(
    session: Session,
    meeting: Meeting,
    detail: LiveMeetingDetail,
    names: ParticipantNames,
    votes: VoteFactsLoader,
    *,
    now: datetime,
    today: date,
) -> tuple[ItemFact, ...]:
    """Load the facts of each agenda item, with its notes and votes."""
    is_opened = detail.opened_at is not None
    was_live = is_opened or bool(detail.movements)
    records = load_agenda_records(session, meeting.id)

    return tuple(
        ItemFact(
            id=row.id,
            number=row.position,
            title=row.title,
            presenter=format_presenter(names, row.presenter, was_live=was_live),
            is_late=row.is_late and meeting.convened_on is not None,
            announced_on=row.announced_on,
            last_sending_on=detail.meeting.sending.adding_until,
            part=record.part,
            details=_get_printed_details(record, votes, is_announced=detail.meeting.issued_count > 0),
            notes=_build_notes(detail, row.id, now),
            resolutions=votes.get_item_resolutions(row.id),
            elections=votes.get_item_elections(row.id),
            awaited=_find_awaited_vote(row, votes, is_opened=is_opened, is_day_reached=meeting.held_on <= today),
        )
        for row, record in zip(detail.meeting.agenda, records, strict=True)
    )


def _get_printed_details(item: MeetingAgendaItem, votes: VoteFactsLoader, *, is_announced: bool) -> str:
    """Return the text to print under an item's heading. A text to be voted on appears only with its vote."""
    resolutions = votes.get_item_resolutions(item.id)
    if item.is_dropped or any(item.details in (vote.text, vote.presented_text) for vote in resolutions):
        return ""

    # In a convocation, the text of an election calls for candidates.
    describes_election = item.subject is AgendaSubject.ELECTION and not is_announced
    return item.details if item.ballot is Ballot.NONE or describes_election else ""


def _build_notes(detail: LiveMeetingDetail, item_id: int | None, now: datetime) -> tuple[NoteFact, ...]:
    """Build the notes of an agenda item. Only those taken during the meeting keep their time."""
    until = detail.closed_at or now
    facts = []
    for note in detail.notes:
        if note.agenda_item_id == item_id and note.text:
            is_live = detail.opened_at is not None and detail.opened_at <= note.at <= until
            facts.append(NoteFact(id=note.id, text=note.text, instant=note.at if is_live else None))
    return tuple(facts)


def _build_pauses(detail: LiveMeetingDetail, timeline: AttendanceTimeline) -> tuple[PauseFact, ...]:
    return tuple(
        PauseFact(
            id=pause.id,
            instant=pause.from_at,
            from_at=timeline.to_local_time(pause.from_at),
            to_at=timeline.to_local_time(pause.to_at) if pause.to_at else None,
        )
        for pause in detail.pauses
    )


def _find_awaited_vote(
    row: AgendaRow, votes: VoteFactsLoader, *, is_opened: bool, is_day_reached: bool
) -> AwaitedFact | None:
    """Find the vote that an agenda item announces and whose result is still to be entered."""
    has_record = votes.get_item_resolutions(row.id) or votes.get_item_elections(row.id)
    if has_record or row.ballot is Ballot.NONE:
        return None
    if (is_day_reached or is_opened) and is_office_election_title(row.title):
        return AwaitedFact(item_id=row.id, title=row.title, is_election=True)
    if is_day_reached and not is_opened:
        return AwaitedFact(item_id=row.id, title=row.title, is_election=row.subject is AgendaSubject.ELECTION)
    return None


def load_annexes(session: Session, meeting_id: int) -> tuple[AnnexFact, ...]:
    """Load the files attached to a meeting's minutes, numbered from 1."""
    records = load_records_by(session, Annex.meeting_id, meeting_id)
    return tuple(copy_fields(AnnexFact, annex, number=number) for number, annex in enumerate(records, start=1))


def _build_off_agenda_item(votes: VoteFactsLoader) -> ItemFact | None:
    """Group the votes that belong to no agenda item into a last item; None if there are none."""
    resolutions = votes.get_item_resolutions(None)
    elections = votes.get_item_elections(None)
    if not resolutions and not elections:
        return None
    if not resolutions and len(elections) == 1 and elections[0].statement:
        return ItemFact(number=OFF_AGENDA_NUMBER, title=elections[0].title, elections=elections)
    return ItemFact(
        number=OFF_AGENDA_NUMBER, title=votes.get_off_agenda_title(), resolutions=resolutions, elections=elections
    )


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
        return entered, tuple(channel for channel in Channel if channel.value == meeting.convened_way)

    used = {channel for _sent_on, channel in rows}
    return tuple(days), tuple(channel for channel in Channel if channel in used)


def load_rendered_minutes(session: Session, meeting: Meeting, *, now: datetime, today: date) -> str:
    """Load a meeting's minutes as the Markdown to sign, with all fact references expanded."""
    facts = load_meeting_facts(session, meeting, now=now, today=today)
    return render_minutes(facts, load_minutes_row(session, meeting.id).body)
