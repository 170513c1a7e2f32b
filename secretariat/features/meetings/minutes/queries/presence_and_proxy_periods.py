"""Compute when each party attended a meeting and when each proxy was in effect."""

from __future__ import annotations

from dataclasses import dataclass, replace
from datetime import datetime

from secretariat.features.meetings.live_meeting.rows import LiveMeetingDetail
from secretariat.features.meetings.live_meeting.rules import MovementKind, ParticipationMode
from secretariat.features.meetings.proxies.rules import ProxyStatus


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
        judged = {proxy.proxy_id: proxy for proxy in detail.snapshot(at).evaluated_proxies}
        for proxy_id, period in list(running.items()):
            current = judged.get(proxy_id)
            if current is None or not current.counts or current.holder_id != period.holder_id:
                ending = None if current is None or current.counts else current.standing
                done.append(replace(period, span=MeetingTimeSpan(start=period.span.start, end=at), ending=ending))
                del running[proxy_id]
        for proxy_id, current in judged.items():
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
        instants |= {proxy.withdrawn_at} if proxy.withdrawn_at is not None else set()
    until = detail.closed_at or detail.now
    return [opened_at, *sorted(at for at in instants if opened_at < at < until)]
