"""Load press contacts, releases and media coverage."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterator
from datetime import date, datetime
from typing import Any
from zoneinfo import ZoneInfo

from sqlalchemy import Select, func, select
from sqlalchemy.orm import Session

from secretariat.core.field_copying import copy_fields
from secretariat.core.text_normalization import name_key, normalize
from secretariat.db.journal_reading import load_deleted_rows
from secretariat.features.association.queries import load_time_zone
from secretariat.features.mail.models import Mailing, Message
from secretariat.features.mail.queries import PendingMessage
from secretariat.features.mail.rules.message_states import IN_PROGRESS_STATES, SENT_STATES, UNSENT_STATES
from secretariat.features.press.models import PressContact, PressCoverage, PressRelease
from secretariat.features.press.records import CoverageRow, PressContactRow, ReleaseRow, article_key, is_stale
from secretariat.hookspecs.people import ExternalPerson


def _select_release_messages(*columns: Any) -> Select[Any]:
    return select(*columns).select_from(Message).join(Mailing).where(Mailing.about_table == PressRelease.__tablename__)


def load_last_exchanges(session: Session) -> dict[int, date]:
    """Map press contact ids to the date of their last exchange or article.

    Sending a release does not count as an exchange (NET-71).
    """
    articles = session.execute(
        select(PressCoverage.author, func.max(PressCoverage.published_on)).group_by(PressCoverage.author)
    )
    last_article_dates = {name_key(author): day for author, day in sorted(articles, key=lambda row: row[1]) if author}
    contact_rows = session.execute(select(PressContact.id, PressContact.name, PressContact.heard_on))
    return {
        id_: max(heard_on, last_article_dates.get(name_key(name), heard_on)) for id_, name, heard_on in contact_rows
    }


def load_press_contacts(session: Session, on: date) -> tuple[PressContactRow, ...]:
    """Load all press contacts, sorted by medium and name."""
    last = load_last_exchanges(session)
    rows = (
        copy_fields(PressContactRow, contact, last_on=last[contact.id], is_stale=is_stale(last[contact.id], on))
        for contact in session.scalars(select(PressContact))
    )
    return tuple(sorted(rows, key=lambda row: (normalize(row.medium), normalize(row.name), row.id)))


def load_releases(session: Session, now: datetime) -> tuple[ReleaseRow, ...]:
    """Load the press releases, newest first, with their delivery and coverage counts."""
    zone = ZoneInfo(load_time_zone(session))
    coverage_counts = Counter(article.release_id for article in load_coverage(session))
    reached: dict[int, dict[str, date]] = defaultdict(dict)
    waiting: dict[int, set[str]] = defaultdict(set)
    for row in session.execute(
        _select_release_messages(Mailing.about_id, Message.address, Message.state, Message.sent_on)
    ):
        if row.state in SENT_STATES and row.sent_on:
            reached[row.about_id].setdefault(row.address.casefold(), row.sent_on)
        elif row.state in IN_PROGRESS_STATES | UNSENT_STATES:
            waiting[row.about_id].add(row.address.casefold())
    return tuple(
        copy_fields(
            ReleaseRow,
            release,
            embargo_at=release.embargo_at and release.embargo_at.astimezone(zone),
            is_embargoed=release.embargo_at is not None and release.embargo_at > now,
            sent=len(reached[release.id]),
            waiting=len(waiting[release.id]),
            sent_on=min(reached[release.id].values(), default=None),
            coverage=coverage_counts[release.id],
        )
        for release in session.scalars(
            select(PressRelease).order_by(PressRelease.dated_on.desc(), PressRelease.id.desc())
        )
    )


def load_coverage(session: Session, first_on: date = date.min, last_on: date = date.max) -> tuple[CoverageRow, ...]:
    """Load the distinct press mentions between two dates inclusive, newest first."""
    query = (
        select(PressCoverage, PressRelease.title)
        .outerjoin(PressRelease)
        .where(PressCoverage.published_on.between(first_on, last_on))
    )
    by_key: dict[str, CoverageRow] = {}
    for article, release in session.execute(query.order_by(PressCoverage.published_on.desc(), PressCoverage.id.desc())):
        key = article_key(article.link, article.medium, article.title, article.published_on)
        by_key.setdefault(key, copy_fields(CoverageRow, article, release=release or ""))
    return tuple(by_key.values())


def has_release_changed(message: PendingMessage) -> bool:
    """Return whether the press release was edited after this message was queued."""
    return message.has_changed(PressRelease, PressRelease.id == message.mailing.about_id)


def is_release_unwanted(message: PendingMessage) -> bool:
    """Return whether the recipient opted out or does not accept a running embargo (NET-71, NET-74)."""
    until = message.session.scalar(select(PressRelease.embargo_at).where(PressRelease.id == message.mailing.about_id))
    recipients = message.session.scalars(
        select(PressContact).where(func.lower(PressContact.email) == message.address.lower())
    ).all()
    is_embargoed = until is not None and until > message.at
    return bool(recipients) and all(
        contact.refused_on or (is_embargoed and not contact.accepts_embargo) for contact in recipients
    )


def iter_contacts_as_people(session: Session) -> Iterator[ExternalPerson]:
    """Yield the press contacts for privacy, including deleted ones that the journal still holds."""
    last = load_last_exchanges(session)
    table = PressContact.__tablename__
    for contact in session.scalars(select(PressContact).where(PressContact.name != "")):
        yield ExternalPerson(table, contact.id, contact.name, contact.email, last[contact.id], contact.medium)
    for row_id, (row, deleted_at) in load_deleted_rows(session, PressContact.metadata.tables[table]).items():
        if row["name"] and row["medium"]:  # anonymised contacts have no medium
            yield ExternalPerson(table, row_id, row["name"], row["email"], deleted_at, is_deleted=True)
