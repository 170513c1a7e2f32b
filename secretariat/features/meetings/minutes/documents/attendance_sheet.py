"""Build the attendance sheet: blank for signing before the meeting, filled in after it (AG-32)."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import datetime

from secretariat.core.i18n import N_, _, ngettext, pgettext
from secretariat.core.locale_formatting import NO_BREAK, NOTHING, format_list, format_time, format_time_range
from secretariat.core.text_normalization import capitalise_first
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.meetings.documents.printed_record import build_attendance_document
from secretariat.features.meetings.minutes.documents.minutes import build_minutes_signatories
from secretariat.features.meetings.minutes.queries.attendance import AttendanceTimeline
from secretariat.features.meetings.minutes.queries.presence_periods import (
    MeetingTimeSpan,
    ProxyPeriod,
    compute_presence_spans,
    compute_proxy_periods,
)
from secretariat.features.meetings.minutes.rules.meeting_facts import MeetingFacts
from secretariat.features.meetings.rows import LiveMeetingDetail, MinutesDraft
from secretariat.features.meetings.rules.electoral_roll import find_guardian_note
from secretariat.features.meetings.rules.presence import Elector, ParticipationMode, PresenceSnapshot
from secretariat.features.meetings.rules.proxies import VALID_PROXY_STATUSES, ProxyStatus
from secretariat.features.meetings.rules.states import AttendanceStatus
from secretariat.features.meetings.text.meeting_phrases import format_representative, format_vote_count, join_clauses
from secretariat.features.meetings.text.name_formatting import prefix_with_of
from secretariat.features.members.rules.members import Gender
from secretariat.pdf.attendance_sheet import AttendanceSheetContent, AttendanceSheetRow
from secretariat.pdf.signature_blocks import DocumentSignatory

_ABSENCE_HEADINGS = {AttendanceStatus.EXCUSED: N_("Excused members"), AttendanceStatus.ABSENT: N_("Absent members")}


def build_attendance_sheet(
    draft: MinutesDraft, detail: LiveMeetingDetail, facts: MeetingFacts, timeline: AttendanceTimeline
) -> AttendanceSheetContent:
    """Build a meeting's attendance sheet, with each proxy listed on its holder's line.

    People who neither vote nor count for the quorum sign in a separate section. Once the meeting is opened with
    recorded arrivals, votes and totals are those of the opening, and each line notes later changes.
    """
    signatories = build_minutes_signatories(facts)
    if facts.signing_secretary is None and detail.closed_at is None:
        # The secretary is chosen at the meeting, after the sheet is printed.
        signatories += (DocumentSignatory(role=_("Secretary of the meeting"), name=""),)

    base_document = replace(
        build_attendance_document(draft),
        signatories=signatories,
        connections=_list_remote_connections(detail, timeline),
    )

    if detail.opened_at is not None and detail.movements:
        return _FilledAttendanceBuilder(draft, detail, timeline, detail.opened_at).build(base_document)

    members = []
    non_voters = []
    for elector, row in zip(detail.electors, _build_signing_rows(draft, detail, timeline), strict=True):
        if detail.is_counted(elector):
            members.append(row)
        else:
            non_voters.append(row)
    return replace(base_document, rows=tuple(members), non_voters=tuple(non_voters))


def _build_signing_rows(
    draft: MinutesDraft, detail: LiveMeetingDetail, timeline: AttendanceTimeline
) -> tuple[AttendanceSheetRow, ...]:
    names = {row.party_id: row.name for row in draft.attendance if row.party_id}  # A guest may hold a proxy.
    names |= {elector.party_id: elector.name for elector in detail.electors}
    votes = {elector.party_id: elector.votes for elector in detail.electors if elector.may_vote}
    titles = {row.party_id: row.title for row in draft.attendance}

    givers_by_holder: dict[int, list[int]] = {}
    holder_by_giver: dict[int, int] = {}
    for proxy in detail.snapshot().evaluated_proxies:
        if proxy.standing in VALID_PROXY_STATUSES and proxy.holder_id is not None:
            givers_by_holder.setdefault(proxy.holder_id, []).append(proxy.giver_id)
            holder_by_giver[proxy.giver_id] = proxy.holder_id
    remote = compute_presence_spans(detail, ParticipationMode.REMOTE)

    def format_note(party_id: int) -> str:
        if party_id in holder_by_giver:
            return _format_represented(timeline, party_id, names.get(holder_by_giver[party_id], ""))
        if party_id in remote:
            return _("remote, {hours}", hours=_format_time_spans(remote[party_id], detail, timeline))
        return ""

    rows = []
    for elector in detail.electors:
        giver_ids = givers_by_holder.get(elector.party_id, [])
        votes_held = NOTHING
        if elector.may_vote and elector.party_id not in holder_by_giver:
            votes_held = str(elector.votes + sum(votes.get(giver_id, 0) for giver_id in giver_ids))
        rows.append(
            AttendanceSheetRow(
                number=elector.number,
                name=elector.name,
                detail=_format_row_detail(elector, detail, titles.get(elector.party_id, "")),
                votes=votes_held,
                note=format_note(elector.party_id),
                proxies=_format_proxies([_describe_giver(detail, giver_id, names) for giver_id in giver_ids]),
            )
        )
    return tuple(rows)


class _FilledAttendanceBuilder:
    """Build the attendance sheet of a meeting that was opened."""

    def __init__(
        self, draft: MinutesDraft, detail: LiveMeetingDetail, timeline: AttendanceTimeline, opened_at: datetime
    ) -> None:
        self._detail = detail
        self._timeline = timeline
        self._opened_at = opened_at
        self._opening = detail.snapshot(opened_at)
        self._members = [elector for elector in detail.electors if detail.is_counted(elector)]
        self._names = {elector.party_id: elector.name for elector in detail.electors}
        self._votes = {elector.party_id: elector.votes for elector in detail.electors}
        self._attendance_rows = {row.party_id: row for row in draft.attendance}

        self._room = self._drop_spans_before_opening(compute_presence_spans(detail, ParticipationMode.ROOM))
        self._remote = self._drop_spans_before_opening(compute_presence_spans(detail, ParticipationMode.REMOTE))
        self._proxy_periods = compute_proxy_periods(detail, opened_at)

        member_ids = {member.party_id for member in self._members}
        giver_ids = {period.giver_id for period in self._proxy_periods}
        self._present_ids = (self._room.keys() | self._remote.keys()) & member_ids
        self._represented_ids = (giver_ids & member_ids) - self._present_ids

    def build(self, base_document: AttendanceSheetContent) -> AttendanceSheetContent:
        """Fill in the attendance sheet's rows and matching totals."""
        counting_note = _(
            "Votes are counted at the opening, at {hour}. Later arrivals and departures are shown beside the name.",
            hour=self._format_time(self._opened_at),
        )
        absentees = self._find_absentees()
        is_over = self._detail.closed_at is not None
        arrived_later = len(self._present_ids - self._opening.all_present.keys())
        represented_later = len(self._represented_ids - self._opening.all_represented.keys())

        attendee_ids = self._room.keys() | self._remote.keys()
        non_voters = [elector for elector in self._detail.electors if not self._detail.is_counted(elector)]
        if is_over:
            non_voters = [elector for elector in non_voters if elector.party_id in attendee_ids]

        return replace(
            base_document,
            facts=(*base_document.facts, counting_note),
            rows=tuple(self._build_row(member) for member in self._members if member.party_id not in absentees),
            non_voters=tuple(self._build_row(elector) for elector in non_voters),
            missing=self._group_absentees(absentees),
            spare_line_count=0 if is_over else base_document.spare_line_count,
            totals=_build_totals(self._opening, arrived_later, represented_later),
            certification=self._format_certification(arrived_later, represented_later),
        )

    def _group_absentees(self, absentees: Mapping[int, AttendanceStatus]) -> tuple[tuple[str, tuple[str, ...]], ...]:
        """Return (heading, names) for the excused members and for the absent ones, if there are any."""
        groups = []
        for status, heading in _ABSENCE_HEADINGS.items():
            names = tuple(member.name for member in self._members if absentees.get(member.party_id) is status)
            if names:
                groups.append((_(heading), names))
        return tuple(groups)

    def _build_row(self, elector: Elector) -> AttendanceSheetRow:
        party_id = elector.party_id
        is_in_room = party_id in self._room
        # People in the room sign, so their note must leave the signature box free.
        note = join_clauses(self._describe_presence(party_id))
        attendance = self._attendance_rows.get(party_id)
        return AttendanceSheetRow(
            number=elector.number,
            name=elector.name,
            detail=_format_row_detail(elector, self._detail, attendance.title if attendance else ""),
            votes=str(self._opening.votes_of(party_id)) if party_id in self._opening.present else NOTHING,
            note="" if is_in_room else note,
            proxies=_format_proxies(self._describe_held_proxies(party_id)),
            hours=capitalise_first(note) if is_in_room else "",
        )

    def _describe_presence(self, party_id: int) -> list[str]:
        """Describe a party's presence and representation in time order, with the votes of a late arrival."""
        proxy_notes = [
            (period.span.start, self._describe_representation(period))
            for period in self._proxy_periods
            if period.giver_id == party_id
        ]

        presence_notes = []
        if party_id in self._room and not self._covers_whole_meeting(self._room[party_id]):
            spans = self._room[party_id]
            presence_notes.append((spans[0].start, _("in the room, {hours}", hours=self._format_spans(spans))))
        if party_id in self._remote:
            spans = self._remote[party_id]
            presence_notes.append((spans[0].start, _("remote, {hours}", hours=self._format_spans(spans))))

        # The opening figures lack the votes of whoever came or was represented later, so her first note gives them.
        if presence_notes and party_id in self._opening.electors and party_id not in self._opening.present:
            presence_notes.sort()
            start, text = presence_notes[0]
            presence_notes[0] = (start, _append_votes(text, self._count_votes_at(party_id, start)))
        elif party_id in self._represented_ids and party_id not in self._opening.all_represented:
            start, text = proxy_notes[0]
            proxy_notes[0] = (start, _append_votes(text, self._votes[party_id]))

        return [text for _start, text in sorted(proxy_notes + presence_notes)]

    def _count_votes_at(self, party_id: int, at: datetime) -> int:
        """Count an attendee's own votes and valid proxies at an instant."""
        periods = [period for period in self._proxy_periods if period.holder_id == party_id and period.span.covers(at)]
        return sum(self._votes[voter_id] for voter_id in (party_id, *(period.giver_id for period in periods)))

    def _find_absentees(self) -> dict[int, AttendanceStatus]:
        """Map members neither present nor represented to excused or absent; empty before the closing."""
        if self._detail.closed_at is None:
            return {}

        presences = {party_id: row.presence for party_id, row in self._attendance_rows.items()}
        absentees = {}
        for party_id in {member.party_id for member in self._members} - self._present_ids - self._represented_ids:
            is_excused = presences.get(party_id) is AttendanceStatus.EXCUSED
            absentees[party_id] = AttendanceStatus.EXCUSED if is_excused else AttendanceStatus.ABSENT
        return absentees

    def _describe_representation(self, period: ProxyPeriod) -> str:
        text = _format_represented(self._timeline, period.giver_id, self._names.get(period.holder_id, ""))
        return text if self._covers_whole_meeting([period.span]) else f"{text}, {self._format_spans([period.span])}"

    def _describe_held_proxies(self, holder_id: int) -> list[str]:
        """Describe each proxy of a holder, e.g. « de Mme A (caduc à 15 h 40) »."""
        notes_by_giver: dict[int, list[str]] = {}
        for period in self._proxy_periods:
            if period.holder_id == holder_id:
                notes_by_giver.setdefault(period.giver_id, []).extend(self._describe_proxy_period(period))
        return [_describe_giver(self._detail, giver, self._names, notes) for giver, notes in notes_by_giver.items()]

    def _describe_proxy_period(self, period: ProxyPeriod) -> list[str]:
        notes = []
        if period.span.start > self._opened_at:
            notes.append(pgettext("proxy", "from {hour}", hour=self._format_time(period.span.start)))
        if period.span.end is not None:
            hour = self._format_time(period.span.end)
            if period.ending is ProxyStatus.FALLEN:
                notes.append(pgettext("proxy", "cancelled at {hour}", hour=hour))
            elif period.ending is ProxyStatus.LAPSED:
                notes.append(pgettext("proxy", "lapsed at {hour}", hour=hour))
            else:
                notes.append(pgettext("proxy", "until {hour}", hour=hour))
        return notes

    def _format_certification(self, arrived_later: int, represented_later: int) -> str:
        """Format the sentence that certifies the attendance at the opening and afterwards."""
        opening = self._opening
        if opening.all_present:
            present = ngettext("one member present", "{count} members present", len(opening.all_present))
        else:
            present = _("no member present")
        remote_count = sum(mode is ParticipationMode.REMOTE for mode in opening.all_present.values())
        if remote_count:
            present = _("{present} ({count} of them remotely)", present=present, count=remote_count)

        people = [present]
        if represented := opening.all_represented:
            people.append(ngettext("one member represented", "{count} members represented", len(represented)))

        later = []
        if arrived_later:
            later.append(ngettext("one member who came later", "{count} members who came later", arrived_later))
        if represented_later:
            later.append(
                ngettext("one member represented later", "{count} members represented later", represented_later)
            )

        total = sum(member.votes for member in self._members)
        values = {"people": format_list(people), "votes": format_vote_count(opening.votes), "total": total}
        if not later:
            return _(
                "This attendance sheet, which shows {people} at the opening of the meeting, that is {votes} of "
                "{total}, is certified true by the officers of the meeting.",
                **values,
            )
        return _(
            "This attendance sheet, which shows {people} at the opening of the meeting, that is {votes} of {total}, "
            "then {later}, is certified true by the officers of the meeting.",
            later=format_list(later),
            **values,
        )

    def _drop_spans_before_opening(
        self, times: Mapping[int, list[MeetingTimeSpan]]
    ) -> dict[int, list[MeetingTimeSpan]]:
        remaining = {
            party_id: [span for span in spans if span.end is None or span.end > self._opened_at]
            for party_id, spans in times.items()
        }
        return {party_id: spans for party_id, spans in remaining.items() if spans}

    def _covers_whole_meeting(self, spans: Sequence[MeetingTimeSpan]) -> bool:
        closed_at = self._detail.closed_at
        end = spans[-1].end
        has_end = end is not None and (closed_at is None or end < closed_at)
        return len(spans) == 1 and spans[0].start <= self._opened_at and not has_end

    def _format_spans(self, spans: Sequence[MeetingTimeSpan]) -> str:
        return _format_time_spans(spans, self._detail, self._timeline)

    def _format_time(self, at: datetime) -> str:
        return format_time(self._timeline.to_local_time(at))


def _format_represented(timeline: AttendanceTimeline, giver_id: int, holder: str) -> str:
    if timeline.names.format_party(giver_id).gender is Gender.WOMAN:
        return pgettext("woman", "represented by {name}", name=holder)
    return _("represented by {name}", name=holder)


def _append_votes(text: str, votes: int) -> str:
    return f"{text} ({format_vote_count(votes)})"


def _format_time_spans(
    spans: Sequence[MeetingTimeSpan], detail: LiveMeetingDetail, timeline: AttendanceTimeline
) -> str:
    """Format time spans, e.g. « 15 h 05 – 15 h 10, 15 h 12 – 16 h », omitting an unknown end."""
    ends = [span.end or detail.closed_at for span in spans]
    ranges = [
        format_time_range(timeline.to_local_time(span.start), timeline.to_local_time(end) if end else None)
        for span, end in zip(spans, ends, strict=True)
    ]
    return ", ".join(text.replace(" ", NO_BREAK) for text in ranges)


def _list_remote_connections(
    detail: LiveMeetingDetail, timeline: AttendanceTimeline
) -> tuple[tuple[str, str, str], ...]:
    """List (name, connection times, disconnection times) for each remote voter."""
    names = {elector.party_id: elector.name for elector in detail.electors if detail.is_counted(elector)}
    order = {elector.party_id: elector.sort_key for elector in detail.electors}

    def format_hours(instants: Iterable[datetime | None]) -> str:
        return ", ".join(format_time(timeline.to_local_time(at)) for at in instants if at is not None)

    spans_by_party = compute_presence_spans(detail, ParticipationMode.REMOTE)
    voter_ids = spans_by_party.keys() & names.keys()
    connections = []
    for party_id in sorted(voter_ids, key=lambda voter_id: (order[voter_id], voter_id)):
        connected_at = format_hours(span.start for span in spans_by_party[party_id])
        disconnected_at = format_hours(span.end or detail.closed_at for span in spans_by_party[party_id])
        connections.append((names[party_id], connected_at, disconnected_at))
    return tuple(connections)


def _format_row_detail(elector: Elector, detail: LiveMeetingDetail, title: str) -> str:
    if detail.meeting.kind not in ASSEMBLIES:
        return ", ".join(part for part in (title, elector.representative) if part)
    if find_guardian_note(elector.reasons):
        return format_representative(elector.representative, elector.reasons)
    attendee = next((row.person for row in reversed(detail.movements) if row.party_id == elector.party_id), "")
    return attendee or elector.representative


def _describe_giver(
    detail: LiveMeetingDetail, giver_id: int, names: Mapping[int, str], notes: Sequence[str] = ()
) -> str:
    if giver_id in detail.non_voter_ids:
        notes = [_("without the right to vote"), *notes]
    return prefix_with_of(names.get(giver_id, "")) + (f" ({', '.join(notes)})" if notes else "")


def _format_proxies(givers: Sequence[str]) -> str:
    if not givers:
        return ""
    return ngettext("Proxy {of_names}", "Proxies {of_names}", len(givers), of_names=format_list(givers))


def _build_totals(opening: PresenceSnapshot, arrived_later: int, represented_later: int) -> tuple[tuple[str, str], ...]:
    room_count = sum(mode is ParticipationMode.ROOM for mode in opening.all_present.values())
    totals = [
        (pgettext("total", "Present at the opening"), room_count),
        (pgettext("total", "Remote at the opening"), len(opening.all_present) - room_count),
        (pgettext("total", "Represented at the opening"), len(opening.all_represented)),
        (pgettext("total", "Votes at the opening"), opening.votes),
    ]
    if arrived_later:
        totals.append((pgettext("total", "Arrived later"), arrived_later))
    if represented_later:
        totals.append((pgettext("total", "Represented later"), represented_later))
    return tuple((label, str(count)) for label, count in totals)
