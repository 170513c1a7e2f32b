"""Report, for the minutes, who arrived, left, gave a proxy or took over an office during a meeting."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from dataclasses import replace
from datetime import datetime, time, timedelta
from itertools import pairwise
from typing import NamedTuple
from zoneinfo import ZoneInfo

from secretariat.features.meetings.minutes.queries.participant_names import ParticipantNames
from secretariat.features.meetings.minutes.rules.meeting_facts import MovementFact, MovementFactKind
from secretariat.features.meetings.rows import LiveMeetingDetail, MovementRow
from secretariat.features.meetings.rules.minutes_structure import MinutesEntryKind, build_entry_key
from secretariat.features.meetings.rules.presence import MovementKind, ParticipationMode, PresenceSnapshot
from secretariat.features.meetings.rules.proxies import ProxyStatus, ReceivedProxy
from secretariat.features.meetings.text.name_formatting import FormattedName

_MICROSECOND = timedelta(microseconds=1)
_DEPARTURE_PROXY_WINDOW = timedelta(minutes=2)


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
