"""List the arrivals and departures between two votes, with their effects on proxies."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from dataclasses import replace
from datetime import datetime, time, timedelta
from itertools import pairwise
from zoneinfo import ZoneInfo

from secretariat.features.meetings.live_meeting.rows import LiveMeetingDetail, MovementRow
from secretariat.features.meetings.live_meeting.rules import MovementKind, ParticipationMode, PresenceSnapshot
from secretariat.features.meetings.minutes.queries.participant_names import ParticipantNames
from secretariat.features.meetings.minutes.rules.fact_placeholders import MinutesEntryKind, build_entry_key
from secretariat.features.meetings.minutes.rules.meeting_facts import MovementFact, MovementFactKind
from secretariat.features.meetings.minutes.rules.name_formatting import FormattedName
from secretariat.features.meetings.proxies.rules import ProxyStatus, ReceivedProxy

_MICROSECOND = timedelta(microseconds=1)
_DEPARTURE_PROXY_WINDOW = timedelta(minutes=2)


class AttendanceTimeline:
    """Report the movements after the opening in order, each of them once."""

    def __init__(self, detail: LiveMeetingDetail, names: ParticipantNames) -> None:
        self._detail, self._names = detail, names
        self._zone = ZoneInfo(detail.meeting.time_zone)
        self._reported_until = detail.opened_at or detail.now
        self._in_session_proxies = {proxy.id: proxy for proxy in detail.proxies if proxy.is_given_in_session}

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
        rows = [row for row in self._detail.movements if row.at > since and (at is None or row.at <= at)]
        facts = [
            (row.at, 0, replace(fact, key=build_entry_key(MinutesEntryKind.MOVEMENT, row.id)))
            for row in rows
            if (fact := self._build_movement(row, at if is_vote and row.party_id not in took_part else None))
            is not None
        ]
        facts += [(when, 1, fact) for when, fact in self._iter_proxy_changes(since, at)]
        facts += [
            (when, 2, fact)
            for when, fact in self._iter_officer_changes()
            if since < when and (at is None or when <= at)
        ]
        self._reported_until = max(since, at) if at is not None else datetime.max.replace(tzinfo=self._zone)
        return tuple(
            replace(fact, instant=when) for when, _rank, fact in sorted(facts, key=lambda timed_fact: timed_fact[:2])
        )

    def _build_movement(self, row: MovementRow, vote_at: datetime | None) -> MovementFact | None:
        before, after = self._detail.snapshot(row.at - _MICROSECOND), self._detail.snapshot(row.at)
        who = self._names.format_party(row.party_id)
        if row.kind is MovementKind.LEFT:
            return self._build_departure(row, who, before, after, vote_at)
        previous_mode = before.present.get(row.party_id) or before.guests.get(row.party_id)
        if previous_mode is not None:
            # Switching between room and remote is not an arrival: the stay and its proxies continue.
            return None if previous_mode is row.mode else self._build_mode_change(row, who)
        holder = before.all_represented.get(row.party_id)
        resumed = [g for g, h in after.all_represented.items() if h == row.party_id and g not in before.all_represented]
        has_left = any(
            movement.party_id == row.party_id and movement.kind is MovementKind.LEFT and movement.at <= row.at
            for movement in self._detail.movements
        )
        return MovementFact(
            at=self.to_local_time(row.at),
            who=who,
            moved=MovementFactKind.CAME_BACK if has_left else MovementFactKind.JOINED,
            is_remote=row.mode is ParticipationMode.REMOTE,
            resumed=self._names.format_parties(resumed) if has_left else (),
            brought=() if has_left else self._names.format_parties(resumed),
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
        return MovementFact(
            at=self.to_local_time(row.at),
            who=who,
            moved=MovementFactKind.LEFT,
            gives_to=self._names.format_party(given_proxy.holder_id)
            if given_proxy is not None and given_proxy.holder_id is not None
            else None,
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

    def _iter_officer_changes(self) -> Iterable[tuple[datetime, MovementFact]]:
        """Yield (time, fact) for each change of chair or secretary."""
        for rank, (former, present) in enumerate(pairwise(self._detail.officers)):
            chair, secretary = self._names.format_chair(present), self._names.format_typed_name(present.secretary)
            assert present.since is not None
            hour = self.to_local_time(present.since)
            if chair is not None and former.is_chair_replaced_by(present):
                key = build_entry_key(MinutesEntryKind.OFFICERS, rank, "chair")
                yield present.since, MovementFact(at=hour, who=chair, moved=MovementFactKind.TOOK_CHAIR, key=key)
            if secretary is not None and former.is_secretary_replaced_by(present):
                key = build_entry_key(MinutesEntryKind.OFFICERS, rank, "minutes")
                yield present.since, MovementFact(at=hour, who=secretary, moved=MovementFactKind.TOOK_MINUTES, key=key)

    def _iter_proxy_changes(self, since: datetime, until: datetime | None) -> Iterable[tuple[datetime, MovementFact]]:
        """Yield (time, fact) for proxies reassigned, or given during the meeting other than on leaving."""
        reported_ids = {
            departure_proxy.id
            for row in self._detail.movements
            if row.kind is MovementKind.LEFT and (departure_proxy := self._find_departure_proxy(row)) is not None
        }
        for proxy in self._detail.proxies:
            steps = [
                (assignment.at, assignment.holder_id, MovementFactKind.RECEIVED) for assignment in proxy.assignments
            ]
            if proxy.id in self._in_session_proxies and proxy.id not in reported_ids and proxy.holder_id is not None:
                steps.append((proxy.received_at, proxy.holder_id, MovementFactKind.GAVE))
            for rank, (when, holder, moved) in enumerate(steps):
                if since < when and (until is None or when <= until):
                    yield (
                        when,
                        MovementFact(
                            at=self.to_local_time(when),
                            who=self._names.format_party(proxy.giver_id),
                            moved=moved,
                            gives_to=self._names.format_party(holder),
                            key=build_entry_key(MinutesEntryKind.PROXY, proxy.id, rank),
                        ),
                    )
