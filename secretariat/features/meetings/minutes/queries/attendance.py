"""Load, for the minutes, who arrived, left or held a proxy, who may speak, and how the quorum changed."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable
from dataclasses import dataclass, replace
from datetime import datetime, time, timedelta
from functools import cached_property
from itertools import pairwise
from typing import NamedTuple
from zoneinfo import ZoneInfo

from sqlalchemy.orm import Session

from secretariat.core.text_normalization import name_key
from secretariat.features.association.rules import QuorumBase
from secretariat.features.meetings.minutes.queries.participant_names import ParticipantNames
from secretariat.features.meetings.minutes.rules.meeting_facts import MovementFact, MovementFactKind, QuorumFact
from secretariat.features.meetings.minutes.rules.speaker_autocomplete import Speaker, SpeakerPresence
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.voting import Resolution
from secretariat.features.meetings.queries.applicable_statutes import load_statutes_for_subject
from secretariat.features.meetings.queries.live_meeting import load_live_meeting_record
from secretariat.features.meetings.queries.meetings import load_attendance_records
from secretariat.features.meetings.rows import LiveMeetingDetail, MovementRow
from secretariat.features.meetings.rules.minutes_structure import MinutesEntryKind, build_entry_key
from secretariat.features.meetings.rules.presence import MovementKind, ParticipationMode, PresenceSnapshot
from secretariat.features.meetings.rules.proxies import ProxyStatus, ReceivedProxy
from secretariat.features.meetings.rules.states import AttendanceStatus
from secretariat.features.meetings.text.name_formatting import FormattedName
from secretariat.features.meetings.voting.queries.vote_attendance import load_attendance_at
from secretariat.features.meetings.voting.rules.result_snapshots import QuorumSnapshot
from secretariat.features.members.rules.name_parsing import build_name_sort_key

_MICROSECOND = timedelta(microseconds=1)
_DEPARTURE_PROXY_WINDOW = timedelta(minutes=2)
_MODES = {AttendanceStatus.PRESENT: ParticipationMode.ROOM, AttendanceStatus.REMOTE: ParticipationMode.REMOTE}


class _TimedFact(NamedTuple):
    instant: datetime
    fact: MovementFact


class AttendanceTimeline:
    """Report the movements after the opening in order, each of them once."""

    def __init__(self, detail: LiveMeetingDetail, names: ParticipantNames) -> None:
        self._detail = detail
        self._names = names
        self._zone = ZoneInfo(detail.meeting.time_zone)
        self._reported_until = detail.opened_at or detail.now
        self._in_session_proxies = {proxy.id: proxy for proxy in detail.proxies if proxy.is_given_in_session}

    @property
    def names(self) -> ParticipantNames:
        return self._names

    def to_local_time(self, at: datetime) -> time:
        """Convert an instant to the meeting's local time, truncated to the minute."""
        return at.astimezone(self._zone).time().replace(second=0, microsecond=0)

    def pop_movements_until(
        self, at: datetime | None, *, is_vote: bool = True, took_part: Collection[int] = ()
    ) -> tuple[MovementFact, ...]:
        """Return the arrivals, departures and handovers since the last call, up to ``at`` (None for all).

        With ``is_vote``, people who left are marked as missing the vote at ``at``, unless listed in ``took_part``.
        """
        if self._detail.opened_at is None:
            return ()

        since = self._reported_until
        changes = []
        for row in self._detail.movements:
            if _is_in_period(row.at, since, at):
                vote_at = at if is_vote and row.party_id not in took_part else None
                fact = self._build_movement(row, vote_at)
                if fact is not None:
                    key = build_entry_key(MinutesEntryKind.MOVEMENT, row.id)
                    changes.append(_TimedFact(row.at, replace(fact, key=key)))

        changes += self._iter_proxy_changes(since, at)
        for change in (*self._iter_officer_changes(), *self._iter_roll_changes()):
            if _is_in_period(change.instant, since, at):
                changes.append(change)

        self._reported_until = max(since, at) if at is not None else datetime.max.replace(tzinfo=self._zone)

        # The sort is stable: changes made at the same instant stay in the order above.
        changes.sort(key=lambda change: change.instant)
        return tuple(replace(change.fact, instant=change.instant) for change in changes)

    def list_roll_changes_before_opening(self) -> tuple[MovementFact, ...]:
        """List the corrections of the roll that the opening figures include, in order."""
        opened_at = self._detail.opened_at
        changes = sorted(self._iter_roll_changes(), key=lambda change: change.instant)
        return tuple(change.fact for change in changes if opened_at is None or change.instant <= opened_at)

    def _iter_roll_changes(self) -> Iterable[_TimedFact]:
        for elector in self._detail.electors:
            for rank, change in enumerate(elector.changes):
                kind = MovementFactKind.ADMITTED if change.votes else MovementFactKind.BARRED
                fact = MovementFact(
                    at=self.to_local_time(change.at),
                    who=self._names.format_party(elector.party_id),
                    moved=MovementFactKind.ENROLLED if change.former_votes is None else kind,
                    reason=change.reason,
                    key=build_entry_key(MinutesEntryKind.ROLL, elector.party_id, rank),
                )
                yield _TimedFact(change.at, fact)

    def _build_movement(self, row: MovementRow, vote_at: datetime | None) -> MovementFact | None:
        before = self._detail.snapshot(row.at - _MICROSECOND)
        after = self._detail.snapshot(row.at)
        who = self._names.format_party(row.party_id)
        if row.kind is MovementKind.LEFT:
            return self._build_departure(row, who, before, after, vote_at)

        previous_mode = before.present.get(row.party_id) or before.guests.get(row.party_id)
        if previous_mode is not None:
            # Switching between room and remote is not an arrival: the stay and its proxies continue.
            return None if previous_mode is row.mode else self._build_mode_change(row, who)

        holder = before.all_represented.get(row.party_id)
        giver_ids = [
            giver_id
            for giver_id, holder_id in after.all_represented.items()
            if holder_id == row.party_id and giver_id not in before.all_represented
        ]
        has_left = any(
            movement.party_id == row.party_id and movement.kind is MovementKind.LEFT and movement.at <= row.at
            for movement in self._detail.movements
        )
        return MovementFact(
            at=self.to_local_time(row.at),
            who=who,
            moved=MovementFactKind.CAME_BACK if has_left else MovementFactKind.JOINED,
            is_remote=row.mode is ParticipationMode.REMOTE,
            resumed=self._names.format_parties(giver_ids) if has_left else (),
            brought=() if has_left else self._names.format_parties(giver_ids),
            fallen_holder=self._names.format_party(holder) if holder is not None else None,
        )

    def _build_mode_change(self, row: MovementRow, who: FormattedName) -> MovementFact:
        return MovementFact(
            at=self.to_local_time(row.at),
            who=who,
            moved=MovementFactKind.PASSED,
            is_remote=row.mode is ParticipationMode.REMOTE,
        )

    def _build_departure(
        self,
        row: MovementRow,
        who: FormattedName,
        before: PresenceSnapshot,
        after: PresenceSnapshot,
        vote_at: datetime | None,
    ) -> MovementFact:
        given_proxy = self._find_departure_proxy(row)
        held_ids = {
            proxy.proxy_id for proxy in before.evaluated_proxies if proxy.counts and proxy.holder_id == row.party_id
        }
        lost = {
            proxy.giver_id: proxy.standing
            for proxy in after.evaluated_proxies
            if proxy.proxy_id in held_ids and proxy.giver_id not in after.voters()
        }

        def list_givers(*statuses: ProxyStatus) -> tuple[FormattedName, ...]:
            return self._names.format_parties(giver for giver, status in lost.items() if status in statuses)

        votes_later = vote_at is not None and row.party_id in self._detail.snapshot(vote_at).voters()
        gives_to = None
        if given_proxy is not None and given_proxy.holder_id is not None:
            gives_to = self._names.format_party(given_proxy.holder_id)

        return MovementFact(
            at=self.to_local_time(row.at),
            who=who,
            moved=MovementFactKind.LEFT,
            gives_to=gives_to,
            lapsed=list_givers(ProxyStatus.LAPSED),
            suspended=list_givers(ProxyStatus.SUSPENDED),
            to_reassign=list_givers(ProxyStatus.TO_REASSIGN, ProxyStatus.UNUSED),
            missed_vote=vote_at is not None and given_proxy is None and not votes_later,
        )

    def _find_departure_proxy(self, row: MovementRow) -> ReceivedProxy | None:
        """Find the proxy that a party gave when leaving, or None."""
        for proxy in self._in_session_proxies.values():
            if proxy.giver_id == row.party_id and row.at <= proxy.received_at <= row.at + _DEPARTURE_PROXY_WINDOW:
                return proxy
        return None

    def _iter_officer_changes(self) -> Iterable[_TimedFact]:
        """Yield each change of chair or secretary."""
        for rank, (former, present) in enumerate(pairwise(self._detail.officers)):
            chair = self._names.format_chair(present)
            secretary = self._names.format_typed_name(present.secretary)
            assert present.since is not None
            hour = self.to_local_time(present.since)

            if chair is not None and former.is_chair_replaced_by(present):
                key = build_entry_key(MinutesEntryKind.OFFICERS, rank, "chair")
                fact = MovementFact(at=hour, who=chair, moved=MovementFactKind.TOOK_CHAIR, key=key)
                yield _TimedFact(present.since, fact)
            if secretary is not None and former.is_secretary_replaced_by(present):
                key = build_entry_key(MinutesEntryKind.OFFICERS, rank, "minutes")
                fact = MovementFact(at=hour, who=secretary, moved=MovementFactKind.TOOK_MINUTES, key=key)
                yield _TimedFact(present.since, fact)

    def _iter_proxy_changes(self, since: datetime, until: datetime | None) -> Iterable[_TimedFact]:
        """Yield the proxies that were reassigned, or given during the meeting other than on leaving."""
        departures = [row for row in self._detail.movements if row.kind is MovementKind.LEFT]
        departure_proxies = [self._find_departure_proxy(row) for row in departures]
        reported_ids = {proxy.id for proxy in departure_proxies if proxy is not None}

        for proxy in self._detail.proxies:
            steps = [
                (assignment.at, assignment.holder_id, MovementFactKind.RECEIVED) for assignment in proxy.assignments
            ]
            if proxy.id in self._in_session_proxies and proxy.id not in reported_ids and proxy.holder_id is not None:
                steps.append((proxy.received_at, proxy.holder_id, MovementFactKind.GAVE))

            for rank, (instant, holder_id, kind) in enumerate(steps):
                if _is_in_period(instant, since, until):
                    fact = MovementFact(
                        at=self.to_local_time(instant),
                        who=self._names.format_party(proxy.giver_id),
                        moved=kind,
                        gives_to=self._names.format_party(holder_id),
                        key=build_entry_key(MinutesEntryKind.PROXY, proxy.id, rank),
                    )
                    yield _TimedFact(instant, fact)


def _is_in_period(instant: datetime, after: datetime, until: datetime | None) -> bool:
    return after < instant and (until is None or instant <= until)


@dataclass(frozen=True, slots=True, kw_only=True)
class MeetingTimeSpan:
    """Hold a period of a meeting; without ``end`` it lasts until the closing."""

    start: datetime
    end: datetime | None = None

    def covers(self, at: datetime) -> bool:
        return self.start <= at and (self.end is None or at < self.end)


@dataclass(frozen=True, slots=True, kw_only=True)
class ProxyPeriod:
    """Hold a period during which a holder voted for a giver; ``ending`` is the proxy's status after it."""

    proxy_id: int
    giver_id: int
    holder_id: int
    span: MeetingTimeSpan
    ending: ProxyStatus | None = None


def compute_presence_spans(detail: LiveMeetingDetail, mode: ParticipationMode) -> dict[int, list[MeetingTimeSpan]]:
    """Compute, by party id, the periods spent at the meeting in one mode (in the room or remote)."""
    spans: dict[int, list[MeetingTimeSpan]] = {}
    since: dict[int, datetime] = {}
    for row in detail.movements:
        start = since.pop(row.party_id, None)
        if start is not None:
            spans.setdefault(row.party_id, []).append(MeetingTimeSpan(start=start, end=row.at))
        if row.kind is MovementKind.ARRIVED and row.mode is mode:
            since[row.party_id] = row.at
    for party_id, start in since.items():
        spans.setdefault(party_id, []).append(MeetingTimeSpan(start=start))
    return spans


def compute_proxy_periods(detail: LiveMeetingDetail, opened_at: datetime) -> tuple[ProxyPeriod, ...]:
    """Compute the periods during which each proxy counted, from the opening on, ordered by start."""
    running: dict[int, ProxyPeriod] = {}
    done: list[ProxyPeriod] = []
    for at in _list_proxy_change_times(detail, opened_at):
        evaluated = {proxy.proxy_id: proxy for proxy in detail.snapshot(at).evaluated_proxies}

        for proxy_id, period in list(running.items()):
            current = evaluated.get(proxy_id)
            if current is None or not current.counts or current.holder_id != period.holder_id:
                ending = None if current is None or current.counts else current.standing
                done.append(replace(period, span=MeetingTimeSpan(start=period.span.start, end=at), ending=ending))
                del running[proxy_id]

        for proxy_id, current in evaluated.items():
            if current.counts and current.holder_id is not None and proxy_id not in running:
                running[proxy_id] = ProxyPeriod(
                    proxy_id=proxy_id,
                    giver_id=current.giver_id,
                    holder_id=current.holder_id,
                    span=MeetingTimeSpan(start=at),
                )

    return tuple(
        sorted((*done, *running.values()), key=lambda proxy_period: (proxy_period.span.start, proxy_period.proxy_id))
    )


def _list_proxy_change_times(detail: LiveMeetingDetail, opened_at: datetime) -> list[datetime]:
    """List the opening and each later instant at which a proxy may start or stop counting."""
    party_ids = {party_id for proxy in detail.proxies for party_id in (proxy.giver_id, *proxy.holders)}
    party_ids.add(detail.president_id)
    instants = {row.at for row in detail.movements if row.party_id in party_ids}
    for proxy in detail.proxies:
        instants |= {proxy.received_at, *(assignment.at for assignment in proxy.assignments)}
        if proxy.withdrawn_at is not None:
            instants.add(proxy.withdrawn_at)

    until = detail.closed_at or detail.now
    return [opened_at, *sorted(at for at in instants if opened_at < at < until)]


class VoteQuorum(NamedTuple):
    """Hold the quorum of a vote, and how it differs from the last one stated in the minutes."""

    quorum: QuorumFact | None
    has_new_figures: bool
    has_new_rule: bool


class QuorumTracker:
    """Remember the last quorum stated in the minutes. Without an opening quorum, none is stated."""

    def __init__(self, session: Session, meeting: Meeting, opening: QuorumFact | None) -> None:
        self._session = session
        self._meeting = meeting
        self._opening = opening
        self._last = opening

    @cached_property
    def _follows_list(self) -> bool:
        sitting = load_live_meeting_record(self._session, self._meeting.id)
        return not self._meeting.quorum_counts_list_only and (sitting is None or sitting.opened_at is None)

    def record_vote_quorum(self, vote: Resolution, snapshot: QuorumSnapshot) -> VoteQuorum:
        """Remember a vote's stored quorum, and compare it with the previous one."""
        meeting = self._meeting
        if vote.stated is not None and vote.closed_at is not None and self._follows_list:
            # The list may have been completed since the vote was typed.
            listed = load_attendance_at(
                self._session, meeting, vote.part, vote.closed_at, meeting.held_on, vote, from_list=True
            )
            snapshot = QuorumSnapshot.from_count(listed.quorum)

        quorum = self._build_fact(vote, snapshot)
        last = self._last
        self._last = quorum
        return VoteQuorum(
            quorum,
            has_new_figures=_get_figures_key(quorum) != _get_figures_key(last),
            has_new_rule=_get_rule_key(quorum) != _get_rule_key(last),
        )

    def load_quorum_at(self, vote: Resolution, instant: datetime) -> tuple[QuorumFact | None, bool]:
        """Return (quorum, rule changed) at an instant when a resolution was not put to the vote."""
        meeting = self._meeting
        listed = load_attendance_at(self._session, meeting, vote.part, instant, meeting.held_on, vote, from_list=True)
        quorum = self._build_fact(vote, QuorumSnapshot.from_count(listed.quorum))
        return quorum, _get_rule_key(quorum) != _get_rule_key(self._last)

    def load_special_quorum(self, vote: Resolution, instant: datetime) -> QuorumFact | None:
        """Return the quorum of a vote without figures, if its rule is not that of the opening."""
        if self._opening is None or self._meeting.quorum_counts_list_only:
            return None
        quorum, _has_new_rule = self.load_quorum_at(vote, instant)
        return quorum if _get_rule_key(quorum) != _get_rule_key(self._opening) else None

    def _build_fact(self, vote: Resolution, snapshot: QuorumSnapshot) -> QuorumFact | None:
        if self._opening is None:
            return None
        # Totals count for nothing while the membership is unknown, and the checks of the minutes ask for it.
        if self._meeting.totals is not None and not snapshot.counted:
            return None

        quorum = replace(
            self._opening,
            base=snapshot.base,
            threshold=snapshot.threshold,
            counted=snapshot.counted,
            reason=snapshot.reason,
            is_in_doubt=False,
            counts_votes=snapshot.counts_votes,
            is_reached=snapshot.threshold is None or snapshot.counted >= snapshot.threshold,
        )

        statutes = load_statutes_for_subject(self._session, self._meeting, vote.part, vote.subject)
        return replace(
            quorum,
            fraction=statutes.quorum,
            is_strict=statutes.quorum_is_strict,
            counts_up_to_date=statutes.quorum_base is QuorumBase.ROLL_UP_TO_DATE,
            is_plus_one=statutes.quorum_plus_one,
            floor=statutes.quorum_floor,
            cap=statutes.quorum_cap,
            counts_represented=statutes.quorum_counts_represented and statutes.proxies_allowed,
            article=statutes.articles.get("quorum", ""),
        )


def _get_figures_key(quorum: QuorumFact | None) -> tuple[object, ...]:
    return (quorum.base, quorum.threshold, quorum.counted) if quorum is not None else ()


def _get_rule_key(quorum: QuorumFact | None) -> tuple[object, ...]:
    return (quorum.fraction, quorum.is_strict, quorum.article) if quorum is not None else ()


class _Person(NamedTuple):
    name: str
    organisation: str
    stays: list[SpeakerPresence]


def load_speakers(session: Session, detail: LiveMeetingDetail, names: ParticipantNames) -> tuple[Speaker, ...]:
    """Load each possible speaker of a meeting once, by surname; namesakes keep their first names."""
    people: dict[str, _Person] = {}
    for name, organisation, stays in _load_people(session, detail, names):
        person = people.setdefault(name_key(name), _Person(name, organisation, []))
        person.stays.extend(stays)

    # A chair or a secretary whose presence is not recorded is taken to be in the room.
    for officers in detail.officers:
        for name in (officers.chaired_by, officers.secretary):
            person = people.setdefault(name_key(name), _Person(name, "", []))
            if not person.stays:
                person.stays.append(SpeakerPresence(mode=ParticipationMode.ROOM))

    speakers = [
        Speaker(name=name, short_name=names.format_with_title(name), organisation=organisation, stays=tuple(stays))
        for name, organisation, stays in sorted(people.values(), key=lambda person: build_name_sort_key(person.name))
        if name
    ]

    present_by_short_name = Counter(speaker.short_name for speaker in speakers if speaker.stays)
    for index, speaker in enumerate(speakers):
        namesake_count = present_by_short_name[speaker.short_name] - (1 if speaker.stays else 0)
        if namesake_count > 0:
            speakers[index] = replace(speaker, short_name=names.format_with_title(speaker.name, in_full=True))
    return tuple(speakers)


def _load_people(session: Session, detail: LiveMeetingDetail, names: ParticipantNames) -> list[_Person]:
    """Load the attendees who have no record, then everybody on the roll, with the periods of their presence."""
    stays_by_party: dict[int, list[SpeakerPresence]] = {}
    for mode in ParticipationMode:
        for party_id, spans in compute_presence_spans(detail, mode).items():
            stays = [SpeakerPresence(mode=mode, start=span.start, end=span.end) for span in spans]
            stays_by_party.setdefault(party_id, []).extend(stays)

    people = []
    for row in load_attendance_records(session, detail.meeting.id):
        if row.presence not in _MODES:
            continue
        stays = [SpeakerPresence(mode=_MODES[row.presence])]
        if row.party_id is None:
            people.append(_Person(row.name, row.organisation or row.title, stays))
        else:
            stays_by_party.setdefault(row.party_id, stays)

    for elector in detail.electors:
        name, organisation = names.get_attendee(elector.party_id)
        people.append(_Person(name, organisation, stays_by_party.get(elector.party_id, [])))
    return people
