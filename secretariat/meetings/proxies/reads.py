"""Reading the pouvoirs of a meeting."""

from __future__ import annotations

from datetime import datetime, time
from zoneinfo import ZoneInfo

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.association.rules import Statutes
from secretariat.base.fields import made_from
from secretariat.meetings.proxies.records import Proxy, ProxyHanding
from secretariat.meetings.proxies.rules import Handing, Pouvoir
from secretariat.meetings.records import Meeting
from secretariat.meetings.rules import proxies_day
from secretariat.store.statements import records_with


def proxy_records(session: Session, meeting_id: int) -> list[Proxy]:
    """In the order they came."""
    return records_with(session, Proxy.meeting_id, meeting_id, Proxy.received_at)


def handing_records(session: Session, proxy_id: int) -> list[ProxyHanding]:
    """Each time a pouvoir was handed to a holder, in the order of time."""
    return records_with(session, ProxyHanding.proxy_id, proxy_id, ProxyHanding.at)


def pouvoirs(session: Session, meeting_id: int, time_zone: str) -> tuple[Pouvoir, ...]:
    """Every pouvoir of a meeting, in the order they came; a paper without a date has the day it came, over there."""
    zone = ZoneInfo(time_zone)
    handings: dict[int, list[Handing]] = {}
    query = (
        select(ProxyHanding.proxy_id, ProxyHanding.holder_id, ProxyHanding.at)
        .join(Proxy, Proxy.id == ProxyHanding.proxy_id)
        .where(Proxy.meeting_id == meeting_id)
        .order_by(ProxyHanding.at, ProxyHanding.id)
    )
    for proxy_id, holder_id, at in session.execute(query):
        handings.setdefault(proxy_id, []).append(Handing(holder_id=holder_id, at=at))
    return tuple(
        made_from(Pouvoir, row, received_at=row.received_at.astimezone(zone), handings=tuple(handings.get(row.id, ())))
        for row in proxy_records(session, meeting_id)
    )


def held_proxies(session: Session, meeting_id: int) -> dict[int, int]:
    """Giver → holder of the proxies of a meeting that name somebody; the latest of a giver counts."""
    zone = session.get_one(Meeting, meeting_id).time_zone
    papers = [each for each in pouvoirs(session, meeting_id, zone) if each.withdrawn_at is None]
    papers.sort(key=lambda each: (each.dated_on or each.received_at.date(), each.id))
    held = {each.giver_id: each.holders[-1] for each in papers}
    return {giver: holder for giver, holder in held.items() if holder is not None}


def due_at(meeting: Meeting, statutes: Statutes) -> datetime | None:
    """The deadline for pouvoirs, that of the statutes when the meeting gives none; without an hour, the whole day."""
    due_on = proxies_day(meeting.held_on, statutes, meeting.proxies_due_on)
    if due_on is None:
        return None
    hour = meeting.proxies_due_at or time(23, 59, 59)
    return datetime.combine(due_on, hour, ZoneInfo(meeting.time_zone))
