"""Contacts, releases and what was published."""

from __future__ import annotations

from collections import Counter, defaultdict
from datetime import date, datetime
from typing import Any
from zoneinfo import ZoneInfo

from sqlalchemy import Select, func, select
from sqlalchemy.orm import Session

from secretariat.association.reads import time_zone
from secretariat.base.fields import made_from
from secretariat.base.text import bare, fold
from secretariat.mailing.reads import Leaving
from secretariat.mailing.records import Mailing, Message
from secretariat.mailing.rules import ON_THE_WAY, REACHED, STILL_HERE
from secretariat.press.records import Coverage, PressContact, Release
from secretariat.press.rows import CoverageRow, PressContactRow, ReleaseRow
from secretariat.press.rules import article_key, is_stale


def _sent(*columns: Any) -> Select[Any]:
    return select(*columns).select_from(Message).join(Mailing).where(Mailing.about_table == Release.__tablename__)


def last_exchanges(session: Session) -> dict[int, date]:
    """By contact, the last day on which he was heard or signed an article. What he is sent is no exchange (NET-71)."""
    articles = session.execute(select(Coverage.author, func.max(Coverage.published_on)).group_by(Coverage.author))
    wrote = {bare(author): day for author, day in sorted(articles, key=lambda row: row[1]) if author}
    known = session.execute(select(PressContact.id, PressContact.name, PressContact.heard_on))
    return {id_: max(heard_on, wrote.get(bare(name), heard_on)) for id_, name, heard_on in known}


def contacts(session: Session, on: date) -> tuple[PressContactRow, ...]:
    """Everybody, by medium and name."""
    last = last_exchanges(session)
    rows = (
        made_from(PressContactRow, each, last_on=last[each.id], is_stale=is_stale(last[each.id], on))
        for each in session.scalars(select(PressContact))
    )
    return tuple(sorted(rows, key=lambda each: (fold(each.medium), fold(each.name), each.id)))


def releases(session: Session, now: datetime) -> tuple[ReleaseRow, ...]:
    """The latest first, with how many readers the outbox says that each reached."""
    zone, followed = ZoneInfo(time_zone(session)), Counter(each.release_id for each in coverage(session))
    reached: dict[int, dict[str, date]] = defaultdict(dict)
    waiting: dict[int, set[str]] = defaultdict(set)
    for row in session.execute(_sent(Mailing.about_id, Message.address, Message.state, Message.sent_on)):
        if row.state in REACHED and row.sent_on:
            reached[row.about_id].setdefault(row.address.casefold(), row.sent_on)
        elif row.state in ON_THE_WAY | STILL_HERE:
            waiting[row.about_id].add(row.address.casefold())
    return tuple(
        made_from(
            ReleaseRow,
            each,
            embargo_at=each.embargo_at and each.embargo_at.astimezone(zone),
            is_embargoed=each.embargo_at is not None and each.embargo_at > now,
            sent=len(reached[each.id]),
            waiting=len(waiting[each.id]),
            sent_on=min(reached[each.id].values(), default=None),
            coverage=followed[each.id],
        )
        for each in session.scalars(select(Release).order_by(Release.dated_on.desc(), Release.id.desc()))
    )


def coverage(session: Session, first_on: date = date.min, last_on: date = date.max) -> tuple[CoverageRow, ...]:
    """The distinct articles and broadcasts of a period, both days included, the latest first (network.md 1)."""
    query = select(Coverage, Release.title).outerjoin(Release).where(Coverage.published_on.between(first_on, last_on))
    found: dict[str, CoverageRow] = {}
    for each, release in session.execute(query.order_by(Coverage.published_on.desc(), Coverage.id.desc())):
        key = article_key(each.link, each.medium, each.title, each.published_on)
        found.setdefault(key, made_from(CoverageRow, each, release=release or ""))
    return tuple(found.values())


def release_is_corrected(it: Leaving) -> bool:
    """Whether its words, its embargo or the approval of its quotation have changed since."""
    return it.has_changed(Release, Release.id == it.mailing.about_id)


def release_is_unwanted(it: Leaving) -> bool:
    """Whether its reader has refused releases since, or the embargo that still holds (NET-71, NET-74)."""
    until = it.session.scalar(select(Release.embargo_at).where(Release.id == it.mailing.about_id))
    there = it.session.scalars(select(PressContact).where(func.lower(PressContact.email) == it.address.lower())).all()
    is_embargoed = until is not None and until > it.at
    return bool(there) and all(each.refused_on or (is_embargoed and not each.accepts_embargo) for each in there)
