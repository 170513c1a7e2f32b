"""Compute the periods during which each party attended a live meeting and each proxy counted."""

from __future__ import annotations

from dataclasses import dataclass, replace
from datetime import datetime

from secretariat.features.meetings.rows import LiveMeetingDetail
from secretariat.features.meetings.rules.presence import MovementKind, ParticipationMode
from secretariat.features.meetings.rules.proxies import ProxyStatus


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
            proxy = evaluated.get(proxy_id)
            if proxy is None or not proxy.counts or proxy.holder_id != period.holder_id:
                ending = None if proxy is None or proxy.counts else proxy.standing
                done.append(replace(period, span=MeetingTimeSpan(start=period.span.start, end=at), ending=ending))
                del running[proxy_id]

        for proxy_id, proxy in evaluated.items():
            if proxy.counts and proxy.holder_id is not None and proxy_id not in running:
                running[proxy_id] = ProxyPeriod(
                    proxy_id=proxy_id,
                    giver_id=proxy.giver_id,
                    holder_id=proxy.holder_id,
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
