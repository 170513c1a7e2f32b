"""Load the facts of a meeting for its minutes, their draft and checks, and the texts by which it is found."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from datetime import date, datetime, timedelta

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.date_parsing import add_months
from secretariat.core.field_copying import copy_fields
from secretariat.core.i18n import _, document_language
from secretariat.core.text_normalization import list_name_rotations, name_key
from secretariat.db.statement_cache import load_records_by
from secretariat.features.association import queries as association_queries
from secretariat.features.association.letterhead_data import format_registered_address
from secretariat.features.association.rows import AssociationDetail
from secretariat.features.association.rules import ASSEMBLIES, MeetingKind
from secretariat.features.association.rules.statutes_in_force import resolve_statutes, select_rules_in_force
from secretariat.features.committees.models import Committee
from secretariat.features.committees.queries.mandates import load_mandate_rows
from secretariat.features.committees.rules import (
    GOVERNING_KINDS,
    PRESIDENCY,
    CommitteeKind,
    MandateFunction,
    list_held_offices,
)
from secretariat.features.mail.models import Mailing, Message
from secretariat.features.meetings.decisions import queries as decision_queries
from secretariat.features.meetings.decisions.models import MeetingDecision
from secretariat.features.meetings.minutes.queries.attendance import AttendanceTimeline, load_speakers
from secretariat.features.meetings.minutes.queries.participant_names import (
    ParticipantNames,
    format_presenter,
    strip_civility,
)
from secretariat.features.meetings.minutes.queries.vote_facts import VoteFactsLoader
from secretariat.features.meetings.minutes.rows import MinutesEditorData
from secretariat.features.meetings.minutes.rules import completeness_checks
from secretariat.features.meetings.minutes.rules.fact_placeholders import strip_fact_references
from secretariat.features.meetings.minutes.rules.meeting_facts import (
    AnnexFact,
    AttendanceFact,
    AwaitedFact,
    DecisionFact,
    HeldProxiesFact,
    ItemFact,
    MeetingFacts,
    NoteFact,
    PauseFact,
    QuorumFact,
    VoidProxyFact,
)
from secretariat.features.meetings.minutes.rules.minutes_generator import build_minutes_entries, render_minutes
from secretariat.features.meetings.minutes.rules.speaker_autocomplete import SpeakerIndex
from secretariat.features.meetings.models.live_meeting import LiveMeetingNote
from secretariat.features.meetings.models.meetings import Annex, Attendance, Meeting, MeetingAgendaItem, MeetingMinutes
from secretariat.features.meetings.models.voting import Candidate, Election, Resolution
from secretariat.features.meetings.queries import live_meeting as live_meeting_queries
from secretariat.features.meetings.queries.advance_voters import (
    add_advance_voters,
    load_advance_voter_ids,
    load_imported_voters,
    load_voters_imported_after,
)
from secretariat.features.meetings.queries.attendance_totals import load_totals_requirements
from secretariat.features.meetings.queries.convocation_progress import load_former_convocation_ways
from secretariat.features.meetings.queries.convocation_send_log import select_current_convocations
from secretariat.features.meetings.queries.meetings import (
    find_failed_quorum_date,
    load_agenda_records,
    load_attendance_records,
    load_minutes_association,
    load_minutes_row,
    load_resolutions,
)
from secretariat.features.meetings.queries.quorum import load_opening_snapshot, rewind_to_opening
from secretariat.features.meetings.queries.roll_update import load_roll_differences
from secretariat.features.meetings.rows import AgendaRow, LiveMeetingDetail
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject
from secretariat.features.meetings.rules.agenda_titles import is_office_election_title
from secretariat.features.meetings.rules.convocation import VERBAL_CONVOCATION
from secretariat.features.meetings.rules.electoral_roll import find_guardian_note
from secretariat.features.meetings.rules.presence import ParticipationMode, PresenceSnapshot
from secretariat.features.meetings.rules.proxies import VOID_STATUSES, WAIVABLE_DEFECTS, ProxyStatus
from secretariat.features.meetings.rules.standard_resolutions import get_standard_resolution_text
from secretariat.features.meetings.rules.states import AttendanceStatus, Ballot, MeetingState
from secretariat.features.meetings.text.meeting_phrases import format_reasons
from secretariat.features.meetings.text.name_formatting import FormattedName, prefix_with_to
from secretariat.features.meetings.text.notice_periods import format_notice_warning
from secretariat.features.meetings.voting.queries import elections as election_queries
from secretariat.features.meetings.voting.queries.eligibility import (
    compute_candidate_warnings,
    filter_personal_warnings,
)
from secretariat.features.meetings.voting.queries.import_descriptions import describe_vote_imports
from secretariat.features.members.models import Contact, Membership, Party
from secretariat.features.members.rules.members import Channel
from secretariat.features.members.rules.name_parsing import build_name_sort_key

_DECLARED_COMMITTEE_KINDS = (CommitteeKind.BOARD, CommitteeKind.BUREAU)


@document_language()
def load_meeting_facts(session: Session, meeting: Meeting, *, now: datetime, today: date) -> MeetingFacts:
    """Load all the data for a meeting's minutes. Proclaimed votes use their stored figures."""
    association = load_minutes_association(session, meeting.id)
    detail = live_meeting_queries.load_live_meeting_detail(session, meeting, now=now, today=today, reads_codes=False)
    detail = add_advance_voters(session, detail)
    names = ParticipantNames(session, detail)
    timeline = AttendanceTimeline(detail, names)
    minutes = load_minutes_row(session, meeting.id)

    late_voter_ids = load_voters_imported_after(session, meeting.id, detail.opened_at)
    opening_detail = rewind_to_opening(session, detail)
    opening = load_opening_snapshot(session, meeting, detail)
    attended = list(load_attendance_records(session, meeting.id))
    quorum = _build_quorum_fact(opening_detail, opening)
    votes = VoteFactsLoader(session, meeting, detail, names, timeline, quorum)
    items = _load_items(session, meeting, detail, names, votes, now=now, today=today)
    days, channels = _load_convocation_dates(session, meeting)

    first = detail.officers[0]
    last = detail.officers[-1]
    has_successor = len(detail.officers) > 1
    # The saved minutes name their signer, who also chaired the opening unless somebody took over.
    typed_chair = names.format_typed_name(first.chaired_by or ("" if has_successor else minutes.chaired_by))

    advance_voter_ids = load_advance_voter_ids(session, meeting.id) - late_voter_ids
    attendance = replace(
        _build_attendance(opening_detail, names, opening, attended, advance_voter_ids),
        roll_changes=timeline.list_roll_changes_before_opening(),
        absent_officers=_find_absent_officers(detail, names, opening),
    )

    closed_at = None
    if detail.closed_at:
        closed_at = timeline.to_local_time(detail.closed_at)
    elif attended or meeting.totals:
        closed_at = meeting.ends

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
        closed_at=closed_at,
        chair=names.add_office(typed_chair or names.format_chair(first)),
        secretary=names.add_office(names.format_typed_name(first.secretary or last.secretary or minutes.secretary)),
        tellers=_format_tellers(detail.tellers, names),
        attendance=_add_imported_voters(attendance, names, load_imported_voters(session, meeting.id)),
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
        return ItemFact(number=0, title=elections[0].title, elections=elections)
    return ItemFact(number=0, title=votes.get_off_agenda_title(), resolutions=resolutions, elections=elections)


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


def _build_quorum_fact(detail: LiveMeetingDetail, opening: PresenceSnapshot) -> QuorumFact | None:
    """Return the quorum at the opening; None if no attendance was recorded."""
    quorum = opening.quorum
    if not (detail.has_check_ins or quorum.room or quorum.remote or quorum.represented):
        return None

    return QuorumFact(
        base=detail.figures.base,
        threshold=detail.figures.threshold,
        room=quorum.room,
        remote=quorum.remote if quorum.counts_remote else 0,
        represented=quorum.represented,
        advance=quorum.advance,
        is_plus_one=detail.figures.is_plus_one,
        floor=detail.figures.floor,
        cap=detail.figures.cap,
        counted=quorum.counted,
        is_reached=quorum.is_reached,
        fraction=detail.figures.fraction,
        is_strict=detail.figures.is_strict,
        counts_votes=detail.figures.counts_votes,
        counts_up_to_date=detail.figures.counts_up_to_date,
        counts_represented=detail.figures.counts_represented,
        article=detail.figures.article,
        is_in_doubt=quorum.is_in_doubt,
        video_counts=quorum.video_counts,
        video_decision=detail.figures.video_decision,
        reason=detail.opening_reason,
    )


def _build_attendance(
    detail: LiveMeetingDetail,
    names: ParticipantNames,
    opening: PresenceSnapshot,
    attended: Iterable[Attendance],
    in_advance: frozenset[int],
) -> AttendanceFact:
    lists_names = detail.meeting.kind not in ASSEMBLIES
    rows = list(attended)
    members = {elector.party_id for elector in detail.electors if detail.is_counted(elector)}
    children = {elector.party_id for elector in detail.electors if find_guardian_note(elector.reasons)}
    guests = _list_guests(detail, names, opening, rows, members, children, lists_names=lists_names)

    room = [party_id for party_id, mode in opening.all_present.items() if mode is ParticipationMode.ROOM]
    remote = [party_id for party_id, mode in opening.all_present.items() if mode is ParticipationMode.REMOTE]
    represented = members.intersection(opening.all_represented)
    attending = {*room, *remote, *represented}
    advance = (in_advance & members) - attending
    away = members - attending - advance
    excused = [row.party_id for row in rows if row.presence is AttendanceStatus.EXCUSED and row.party_id in away]
    absent = set() if opening.totals else away - set(excused)

    latest = detail.snapshot() if detail.has_check_ins else opening
    waived = {
        proxy.giver_id: proxy.waived
        for proxy in (*opening.evaluated_proxies, *latest.evaluated_proxies)
        if proxy.waived is not None and proxy.standing is not ProxyStatus.EXPECTED
    }

    if opening.totals or detail.figures.counts_votes or detail.non_voter_ids:
        without_vote = 0
    else:
        without_vote = detail.figures.base - detail.figures.voter_count

    return AttendanceFact(
        room=names.format_parties(room),
        remote=names.format_parties(remote),
        represented=names.format_parties(represented),
        excused=names.format_parties(excused),
        advance=names.format_parties(advance),
        absent=names.format_parties(absent),
        guests=guests,
        held_proxies=_group_proxies(opening, rows, names),
        void_proxies=tuple(
            VoidProxyFact(proxy.giver_id, names.format_party(proxy.giver_id), _(proxy.standing.label))
            for proxy in opening.evaluated_proxies
            if proxy.standing in VOID_STATUSES and not detail.has_check_ins
        ),
        overruled_proxies=tuple(
            (names.format_party(giver), _(WAIVABLE_DEFECTS[status])) for giver, status in waived.items()
        ),
        vote_count=opening.votes,
        totals=opening.totals,
        child_count=len(children.intersection((*room, *remote))),
        lists_names=lists_names,
        without_vote=without_vote,
        non_voter_count=len(attending & detail.non_voter_ids),
    )


def _list_guests(
    detail: LiveMeetingDetail,
    names: ParticipantNames,
    opening: PresenceSnapshot,
    rows: Iterable[Attendance],
    member_ids: set[int],
    child_ids: set[int],
    *,
    lists_names: bool,
) -> tuple[FormattedName, ...]:
    """List those who attended without counting as members: from the attendance list, then from the check-ins."""

    def format_guest(row: Attendance) -> FormattedName:
        if row.party_id is not None and row.party_id in child_ids:
            return names.format_party(row.party_id)
        details = ", ".join(filter(None, (row.title, row.organisation)))
        return FormattedName(text=f"{row.name} ({details})" if details else row.name)

    present = (AttendanceStatus.PRESENT, AttendanceStatus.REMOTE)
    guest_rows = [row for row in rows if row.party_id not in member_ids and row.presence in present]
    arrived_ids = {row.party_id for row in detail.movements}
    listed_rows = [row for row in guest_rows if lists_names or row.party_id not in arrived_ids]
    listed_guests = tuple(format_guest(row) for row in listed_rows)

    checked_in_ids = arrived_ids.intersection(row.party_id for row in guest_rows)
    if detail.has_check_ins:
        checked_in_ids |= opening.guests.keys() - member_ids
    return listed_guests + names.format_parties(checked_in_ids.difference(row.party_id for row in listed_rows))


def _add_imported_voters(
    attendance: AttendanceFact, names: ParticipantNames, cast: set[tuple[int, int]]
) -> AttendanceFact:
    """Add imported voters to the attendance; ``cast`` holds (party id, caster's id) pairs."""
    givers_by_holder: dict[int, list[int]] = {}
    for party_id, caster_id in cast:
        if party_id != caster_id:
            givers_by_holder.setdefault(caster_id, []).append(party_id)

    proxies = tuple(
        HeldProxiesFact(holder=names.format_party(holder_id), givers=names.format_parties(givers_by_holder[holder_id]))
        for holder_id in names.sort_ids(givers_by_holder)
    )
    voters = names.format_parties({party_id for party_id, _caster_id in cast})
    return replace(attendance, imported_voters=voters, imported_proxies=proxies)


def _group_proxies(
    opening: PresenceSnapshot, rows: Iterable[Attendance], names: ParticipantNames
) -> tuple[HeldProxiesFact, ...]:
    """Group the proxies that count by holder. A holder typed in an earlier version keeps the name as typed."""
    typed_names = {row.party_id: row.represented_by for row in rows}
    known: dict[int, list[int]] = {}
    typed: dict[str, list[int]] = {}
    for giver, holder in opening.all_represented.items():
        if holder == giver or not opening.evaluated_proxies:
            typed.setdefault(typed_names.get(giver, ""), []).append(giver)
        else:
            known.setdefault(holder, []).append(giver)

    groups = [(names.format_party(holder), known[holder]) for holder in names.sort_ids(known)]
    groups += [
        (names.format_typed_name(name) or FormattedName(text=name), typed[name])
        for name in sorted(typed, key=build_name_sort_key)
    ]
    return tuple(HeldProxiesFact(holder=name, givers=names.format_parties(givers)) for name, givers in groups)


def _find_absent_officers(
    detail: LiveMeetingDetail, names: ParticipantNames, opening: PresenceSnapshot
) -> tuple[str, ...]:
    """Return the names of the meeting's chair and secretary who are on the roll but not among those who came."""
    attendee_ids = {*opening.present, *opening.guests, *(row.party_id for row in detail.movements)}
    first = detail.officers[0]
    minutes = detail.meeting.minutes

    absent = []
    for officer in dict.fromkeys((first.chaired_by or minutes.chaired_by, first.secretary or minutes.secretary)):
        keys = list_name_rotations(strip_civility(officer))
        if not keys:
            continue

        party_ids = set()
        for elector in detail.electors:
            name, _organisation = names.get_attendee(elector.party_id)
            if name_key(name) in keys:
                party_ids.add(elector.party_id)
        if attendee_ids and party_ids and attendee_ids.isdisjoint(party_ids):
            absent.append(officer)
    return tuple(absent)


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


def iter_meeting_texts(session: Session) -> Iterator[tuple[int, str]]:
    """Yield (meeting id, text) for all minutes, notes, agenda items, resolutions and decisions."""
    for query in (
        select(MeetingDecision.meeting_id, MeetingDecision.text),
        select(MeetingMinutes.meeting_id, MeetingMinutes.body),
        select(LiveMeetingNote.meeting_id, LiveMeetingNote.text),
        select(MeetingAgendaItem.meeting_id, MeetingAgendaItem.title, MeetingAgendaItem.details),
        select(Resolution.meeting_id, Resolution.title, Resolution.own_text),
    ):
        for meeting_id, *parts in session.execute(query):
            yield meeting_id, strip_fact_references("\n".join(filter(None, parts)))


def load_minutes_page(session: Session, meeting: Meeting, *, now: datetime, today: date) -> MinutesEditorData:
    """Load all the data of the minutes editor except the typed text."""
    facts = load_meeting_facts(session, meeting, now=now, today=today)
    live_meeting = live_meeting_queries.load_live_meeting_detail(session, meeting, now=now, today=today)
    return MinutesEditorData(
        facts=facts,
        entries=build_minutes_entries(facts),
        check_context=_load_check_context(session, meeting, today),
        speakers=SpeakerIndex(load_speakers(session, live_meeting, ParticipantNames(session, live_meeting))),
        live_meeting=live_meeting,
        usual_officers=_propose_chair_and_secretary(session, meeting),
    )


def _propose_chair_and_secretary(session: Session, meeting: Meeting) -> dict[str, str]:
    """Return the president and the secretary in office when a meeting opened, unless they are marked as away."""
    away = {
        row.party_id
        for row in load_attendance_records(session, meeting.id)
        if row.presence not in (AttendanceStatus.PRESENT, AttendanceStatus.REMOTE)
    }
    mandates = [
        row
        for row in load_mandate_rows(session, meeting.held_on - timedelta(days=1))
        if row.is_sitting and row.person_id not in away
    ]
    if meeting.kind is MeetingKind.COMMISSION:
        mandates = [row for row in mandates if row.body_id == meeting.body_id]
    else:
        mandates = [row for row in mandates if row.body_kind in GOVERNING_KINDS]

    def find_officer(offices: set[MandateFunction]) -> str:
        for mandate in mandates:
            if offices.intersection(list_held_offices(mandate.function, mandate.given_title)):
                return mandate.person
        return ""

    return {
        "chaired_by": find_officer({*PRESIDENCY, MandateFunction.LEADER}),
        "secretary": find_officer({MandateFunction.SECRETARY}),
    }


def load_rendered_minutes(session: Session, meeting: Meeting, *, now: datetime, today: date) -> str:
    """Load a meeting's minutes as the Markdown to sign, with all fact references expanded."""
    facts = load_meeting_facts(session, meeting, now=now, today=today)
    return render_minutes(facts, load_minutes_row(session, meeting.id).body)


def load_minutes_checks(
    session: Session, meeting: Meeting, *, now: datetime, today: date
) -> tuple[completeness_checks.MinutesCheck, ...]:
    """Check a meeting's saved minutes for required content and return all checks, passed or not."""
    return load_checks_for_facts(session, meeting, load_meeting_facts(session, meeting, now=now, today=today), today)


def load_checks_for_facts(
    session: Session, meeting: Meeting, facts: MeetingFacts, today: date
) -> tuple[completeness_checks.MinutesCheck, ...]:
    """Check a meeting's saved minutes for required content, using facts that are already loaded."""
    return completeness_checks.compute_minutes_checks(
        facts, load_minutes_row(session, meeting.id).body, _load_check_context(session, meeting, today)
    )


def _find_member_id(session: Session, person_id: int | None) -> int:
    """Find the member whose record shows a person: the person, else the person's organisation."""
    if person_id is None:
        return 0  # A candidate known only by name has no record.
    own_membership = select(Membership.party_id).where(Membership.party_id == person_id)
    organisations = select(Contact.organisation_id).where(Contact.person_id == person_id)
    organisations = organisations.order_by(Contact.until.is_not(None), Contact.id)
    return session.scalar(own_membership.limit(1)) or session.scalar(organisations.limit(1)) or person_id


def _load_ineligible_winners(
    session: Session, meeting: Meeting, election_id: int, today: date
) -> tuple[completeness_checks.IneligibleWinner, ...]:
    candidates = election_queries.load_candidates(session, election_id)
    elected = [candidate for candidate in candidates if candidate.mandate_id is not None]
    election = session.get_one(Election, election_id)
    if not elected:
        return ()

    warnings = compute_candidate_warnings(session, meeting, election, elected, today)
    winners = []
    for candidate in elected:
        if reasons := filter_personal_warnings(warnings.get(candidate.id, ())):
            member_id = candidate.organisation_id or _find_member_id(session, candidate.person_id)
            winners.append(completeness_checks.IneligibleWinner(member_id, candidate.name, format_reasons(reasons)))
    return tuple(winners)


def _load_undeclared_winners(
    session: Session, committees: Mapping[int, Committee]
) -> dict[int, tuple[completeness_checks.UndeclaredWinner, ...]]:
    """Load the winners who lack a detail that the prefecture requires. Both mappings are by election id."""
    elected = (
        select(Candidate.election_id, Party)
        .join(Party, Party.id == Candidate.person_id)
        .where(Candidate.election_id.in_(committees), Candidate.mandate_id.is_not(None))
        .order_by(Party.sort_key, Party.id)
    )

    undeclared: dict[int, tuple[completeness_checks.UndeclaredWinner, ...]] = {}
    for election_id, person in session.execute(elected):
        has_details = person.profession and person.nationality and person.city
        if committees[election_id].kind in _DECLARED_COMMITTEE_KINDS and not has_details:
            winner = completeness_checks.UndeclaredWinner(_find_member_id(session, person.id), person.name, person.id)
            undeclared[election_id] = (*undeclared.get(election_id, ()), winner)
    return undeclared


def _load_check_context(session: Session, meeting: Meeting, today: date) -> completeness_checks.MinutesCheckContext:
    query = (
        select(Election.id, Committee)
        .join(Committee, Committee.id == Election.body_id)
        .where(Election.meeting_id == meeting.id)
    )
    committees = dict(session.execute(query).all())
    undeclared = _load_undeclared_winners(session, committees)
    ends = {
        election_id: add_months(meeting.held_on, committee.term_months)
        for election_id, committee in committees.items()
        if committee.term_months
    }

    texts = {}
    subjects = {}
    for resolution in load_resolutions(session, meeting.id):
        item = resolution.item
        if item is not None:
            texts[resolution.id] = item.details or get_standard_resolution_text(item.subject, meeting.kind, item.title)
        if meeting.kind in ASSEMBLIES:
            subjects[resolution.id] = resolution.subject

    ineligible = {
        election_id: _load_ineligible_winners(session, meeting, election_id, today) for election_id in committees
    }
    return completeness_checks.MinutesCheckContext(
        totals_requirements=load_totals_requirements(session, meeting, today) if meeting.totals else None,
        usual_texts=texts,
        subjects=subjects,
        usual_ends=ends,
        undeclared=undeclared,
        ineligible=ineligible,
        is_roll_outdated=any(change.affects_counts for change in load_roll_differences(session, meeting, today)),
    )
