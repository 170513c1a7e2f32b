"""Load, for the minutes, the attendance and the quorum at the opening of a meeting."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.core.name_comparison import list_name_rotations
from secretariat.core.text_normalization import name_key
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.meetings.minutes.queries.attendance import AttendanceTimeline
from secretariat.features.meetings.minutes.queries.participant_names import ParticipantNames, strip_civility
from secretariat.features.meetings.minutes.rules.meeting_facts import (
    AttendanceFact,
    HeldProxiesFact,
    QuorumFact,
    VoidProxyFact,
)
from secretariat.features.meetings.models.meetings import Attendance
from secretariat.features.meetings.queries.advance_voters import (
    load_advance_voter_ids,
    load_imported_voters,
    load_voters_imported_after,
)
from secretariat.features.meetings.rows import LiveMeetingDetail
from secretariat.features.meetings.rules.electoral_roll import find_guardian_note
from secretariat.features.meetings.rules.presence import ParticipationMode, PresenceSnapshot
from secretariat.features.meetings.rules.proxies import VOID_STATUSES, WAIVABLE_DEFECTS, ProxyStatus
from secretariat.features.meetings.rules.states import AttendanceStatus
from secretariat.features.meetings.text.name_formatting import FormattedName


def build_quorum_fact(detail: LiveMeetingDetail, opening: PresenceSnapshot) -> QuorumFact | None:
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


def load_attendance_fact(
    session: Session,
    detail: LiveMeetingDetail,
    opening_detail: LiveMeetingDetail,
    opening: PresenceSnapshot,
    attended: Iterable[Attendance],
    timeline: AttendanceTimeline,
) -> AttendanceFact:
    """Load who attended the opening; ``opening_detail`` is ``detail`` rewound to that instant."""
    meeting_id = detail.meeting.id
    names = timeline.names
    late_voter_ids = load_voters_imported_after(session, meeting_id, detail.opened_at)
    advance_voter_ids = load_advance_voter_ids(session, meeting_id) - late_voter_ids

    attendance = replace(
        _build_attendance(opening_detail, names, opening, attended, advance_voter_ids),
        roll_changes=timeline.list_roll_changes_before_opening(),
        absent_officers=_find_absent_officers(detail, names, opening),
    )
    return _add_imported_voters(attendance, names, load_imported_voters(session, meeting_id))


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

    return AttendanceFact(
        room=names.format_parties(room),
        remote=names.format_parties(remote),
        represented=names.format_parties(represented),
        excused=names.format_parties(excused),
        advance=names.format_parties(advance),
        absent=names.format_parties(absent),
        guests=guests,
        held_proxies=_group_proxies(opening, names),
        void_proxies=tuple(
            VoidProxyFact(proxy.giver_id, names.format_party(proxy.giver_id), _(proxy.standing.label))
            for proxy in opening.evaluated_proxies
            if proxy.standing in VOID_STATUSES and not detail.has_check_ins
        ),
        overruled_proxies=_list_overruled_proxies(detail, names, opening),
        vote_count=opening.votes,
        totals=opening.totals,
        child_count=len(children.intersection((*room, *remote))),
        lists_names=lists_names,
        without_vote=_count_members_without_vote(detail, opening),
        non_voter_count=len(attending & detail.non_voter_ids),
    )


def _list_overruled_proxies(
    detail: LiveMeetingDetail, names: ParticipantNames, opening: PresenceSnapshot
) -> tuple[tuple[FormattedName, str], ...]:
    """List (giver, defect) for each received proxy whose defect was waived, at the opening or later."""
    latest = detail.snapshot() if detail.has_check_ins else opening
    waived = {
        proxy.giver_id: proxy.waived
        for proxy in (*opening.evaluated_proxies, *latest.evaluated_proxies)
        if proxy.waived is not None and proxy.standing is not ProxyStatus.EXPECTED
    }
    return tuple((names.format_party(giver), _(WAIVABLE_DEFECTS[status])) for giver, status in waived.items())


def _count_members_without_vote(detail: LiveMeetingDetail, opening: PresenceSnapshot) -> int:
    if opening.totals or detail.figures.counts_votes or detail.non_voter_ids:
        return 0
    return detail.figures.base - detail.figures.voter_count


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


def _group_proxies(opening: PresenceSnapshot, names: ParticipantNames) -> tuple[HeldProxiesFact, ...]:
    """Group the proxies that count by holder."""
    givers_by_holder: dict[int, list[int]] = {}
    for giver, holder in opening.all_represented.items():
        givers_by_holder.setdefault(holder, []).append(giver)

    return tuple(
        HeldProxiesFact(holder=names.format_party(holder), givers=names.format_parties(givers_by_holder[holder]))
        for holder in names.sort_ids(givers_by_holder)
    )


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
