"""Load, for the minutes, the attendance and the quorum of a meeting from its list."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import replace
from datetime import date
from functools import cached_property

from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.core.name_comparison import list_name_rotations
from secretariat.core.text_normalization import name_key
from secretariat.features.association.rules import ASSEMBLIES, QuorumBase, Statutes
from secretariat.features.meetings.minutes.queries.participant_names import ParticipantNames, strip_civility
from secretariat.features.meetings.minutes.rules.meeting_facts import AttendanceFact, MovementFact, QuorumFact
from secretariat.features.meetings.models.meetings import Attendance, Meeting
from secretariat.features.meetings.queries.attendance_at_vote import load_attendance_at_vote
from secretariat.features.meetings.queries.attendance_list import load_attendance_list
from secretariat.features.meetings.queries.electoral_roll import load_roll_detail
from secretariat.features.meetings.queries.meetings import load_attendance_records, load_meeting_statutes
from secretariat.features.meetings.rules.electoral_roll import find_guardian_note
from secretariat.features.meetings.rules.proxies import WAIVABLE_DEFECTS
from secretariat.features.meetings.rules.states import ATTENDING_STATUSES, AttendanceStatus
from secretariat.features.meetings.rules.stays import ParticipationMode
from secretariat.features.meetings.rules.vote_enums import VoteChannel
from secretariat.features.meetings.rules.vote_keys import OPENING_KEY
from secretariat.features.meetings.text.name_formatting import FormattedName


class MeetingAttendance:
    """Read a meeting's attendance list, at the opening and at each vote."""

    def __init__(self, session: Session, meeting: Meeting, today: date) -> None:
        self._session = session
        self._meeting = meeting
        self.statutes = load_meeting_statutes(session, meeting)
        self._roll = load_roll_detail(session, meeting, self.statutes, today)
        self._rows = load_attendance_records(session, meeting.id)
        self._list = load_attendance_list(session, meeting, meeting.held_on, statutes=self.statutes, roll=self._roll)
        self.names = ParticipantNames(session, meeting, self._roll.entries, self._rows)

    @cached_property
    def present_people(self) -> list[str]:
        """Return the names of the people who are ticked as attending, guests included."""
        roll_ids = {entry.party_id for entry in self._roll.entries}
        return [
            self.names.get_person(row.party_id) if row.party_id is not None and row.party_id in roll_ids else row.name
            for row in self._rows
            if row.presence in ATTENDING_STATUSES
        ]

    def is_absent(self, name: str) -> bool:
        """Return whether the list has a person and shows that she did not come. Totals show nothing of the kind."""
        keys = list_name_rotations(strip_civility(name))
        if not name or any(name_key(person) in keys for person in self.present_people):
            return False

        away_ids = {row.party_id for row in self._rows if row.presence not in ATTENDING_STATUSES}
        is_ticked = bool(self.present_people) and self._meeting.totals is None
        return any(
            name_key(self.names.get_person(entry.party_id)) in keys
            for entry in self._roll.entries
            if is_ticked or entry.party_id in away_ids
        )

    def build_quorum(self, key: str | None, statutes: Statutes) -> QuorumFact | None:
        """Build the quorum of a vote or of the opening, under its rules; None if no member attends."""
        if key is None:
            count = self._list.count_opening_quorum()
        else:
            count = load_attendance_at_vote(self._session, self._meeting, key).quorum
        if not (count.room or count.remote or count.represented):
            return None
        return QuorumFact(
            base=count.base,
            threshold=count.threshold,
            counted=count.counted,
            is_reached=count.is_reached,
            advance=count.advance,
            counts_votes=count.counts_votes,
            counts_represented=count.counts_represented,
            is_in_doubt=count.is_in_doubt,
            video_counts=count.video_counts,
            video_decision=self._roll.quorum.video_decision,
            fraction=statutes.quorum,
            is_strict=statutes.quorum_is_strict,
            is_plus_one=statutes.quorum_plus_one,
            floor=statutes.quorum_floor,
            cap=statutes.quorum_cap,
            counts_up_to_date=statutes.quorum_base is QuorumBase.ROLL_UP_TO_DATE,
            article=statutes.articles.get("quorum", ""),
        )

    def build_opening_fact(self) -> AttendanceFact:
        opening = self._list.at_vote(None)
        names = self.names
        entries = self._roll.entries
        member_ids = {entry.party_id for entry in entries if entry.may_vote} | self._roll.non_voter_ids
        child_ids = {entry.party_id for entry in entries if find_guardian_note(entry.reasons)}
        present = {party_id: mode for party_id, mode in opening.all_present.items() if party_id in member_ids}
        represented = {giver: holder for giver, holder in opening.all_represented.items() if giver in member_ids}

        def list_present(mode: ParticipationMode) -> tuple[FormattedName, ...]:
            return names.format_parties(party_id for party_id in present if present[party_id] is mode)

        def list_marked(status: AttendanceStatus) -> tuple[FormattedName, ...]:
            rows = [row for row in self._rows if row.presence is status and row.party_id not in represented]
            if self._meeting.kind in ASSEMBLIES:  # Its figures count only members.
                rows = [row for row in rows if row.party_id in member_ids]
            return tuple(self._format_row(row, member_ids) for row in rows)

        voters = {party_id: voter for poll in self._list.online_voters for party_id, voter in poll.items()}

        def list_absent_voters(*, by_post: bool) -> tuple[tuple[FormattedName, FormattedName | None], ...]:
            return tuple(
                (
                    names.format_member(party_id),
                    None if voter.caster_id == party_id else names.format_member(voter.caster_id),
                )
                for party_id in names.sort_ids(voters.keys() - opening.present.keys() - opening.represented.keys())
                if ((voter := voters[party_id]).channel is VoteChannel.POSTAL) is by_post
            )

        guests = [row for row in self._rows if row.party_id not in member_ids and row.presence in ATTENDING_STATUSES]
        roll_ids = {entry.party_id for entry in entries}
        excused = [row for row in self._rows if row.presence is AttendanceStatus.EXCUSED]
        return AttendanceFact(
            room=list_present(ParticipationMode.ROOM),
            remote=list_present(ParticipationMode.REMOTE),
            represented=tuple(
                (names.format_member(giver), self._format_holder(giver, represented[giver]))
                for giver in names.sort_ids(represented)
            ),
            excused=list_marked(AttendanceStatus.EXCUSED),
            absent=list_marked(AttendanceStatus.ABSENT),
            guests=tuple(self._format_row(row, child_ids) for row in guests),
            excused_guests=tuple(self._format_row(row, ()) for row in excused if row.party_id not in roll_ids),
            child_count=len(child_ids & present.keys()),
            non_voter_count=len(self._roll.non_voter_ids & {*present, *represented}),
            overruled_proxies=tuple(
                (names.format_member(proxy.giver_id), _(WAIVABLE_DEFECTS[proxy.waived]))
                for proxy in opening.evaluated_proxies
                if proxy.waived is not None and proxy.counts
            ),
            totals=opening.totals,
            online=list_absent_voters(by_post=False),
            postal=list_absent_voters(by_post=True),
        )

    def _format_holder(self, giver_id: int, holder_id: int) -> FormattedName:
        """Name the holder of a proxy. The giver stands in for one who is known only by the name typed on her line."""
        if holder_id != giver_id:
            return self.names.format_holder(holder_id)
        return FormattedName(text=next((row.represented_by for row in self._rows if row.party_id == giver_id), ""))

    def _format_row(self, row: Attendance, roll_ids: Collection[int]) -> FormattedName:
        """Name a party as the roll does if she is among ``roll_ids``, else as her line was typed."""
        if row.party_id is not None and row.party_id in roll_ids:
            return self.names.format_party(row.party_id)
        name = self.names.format_typed_name(row.name) or FormattedName(text="")
        return replace(name, office=", ".join(filter(None, (row.title, row.organisation))))

    def list_movements(self, titles: Mapping[str, str]) -> tuple[MovementFact, ...]:
        """List who and which proxies arrive and leave. ``titles`` gives the title of each vote by key, in order."""
        names = self.names
        rows = {row.party_id: row for row in self._rows if row.party_id and row.presence in ATTENDING_STATUSES}
        guests = [(row, replace(self._format_row(row, ()), office="")) for row in self._rows if row.party_id is None]
        has_handovers = any(proxy.handovers for proxy in self._list.proxies)
        before = self._list.at_vote(None)

        movements = []
        for key, next_key in zip((OPENING_KEY, *titles), (*titles, None), strict=True):
            arrived_ids = [party_id for party_id, row in rows.items() if row.arrived_after == key]
            left_ids = names.sort_ids(party_id for party_id, row in rows.items() if row.left_after == key)
            # After the last vote, no proxy matters.
            after = self._list.at_vote(next_key) if next_key and (arrived_ids or left_ids or has_handovers) else before
            holders = after.all_represented

            givers: dict[int | None, list[FormattedName]] = {}
            for giver_id in names.sort_ids({*before.all_represented, *holders} - {*after.all_present, *left_ids}):
                if holders.get(giver_id) != before.all_represented.get(giver_id):
                    givers.setdefault(holders.get(giver_id), []).append(names.format_member(giver_id))
            before = after

            left = [
                (names.format_party(party_id), names.format_holder(holders[party_id]) if party_id in holders else None)
                for party_id in left_ids
            ]
            movement = MovementFact(
                after=titles.get(key, ""),
                arrived=(
                    *names.format_parties(arrived_ids),
                    *(name for row, name in guests if row.arrived_after == key),
                ),
                left=(*left, *((name, None) for row, name in guests if row.left_after == key)),
                proxies=tuple(
                    (tuple(members), names.format_holder(holder_id) if holder_id else None)
                    for holder_id, members in givers.items()
                ),
            )
            if movement.arrived or movement.left or movement.proxies:
                movements.append(movement)
        return tuple(movements)
