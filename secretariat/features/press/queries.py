"""Load press contacts, releases and media coverage."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterator
from dataclasses import dataclass, field
from datetime import date, datetime
from zoneinfo import ZoneInfo

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.core.field_copying import copy_fields
from secretariat.core.text_normalization import name_key, normalize
from secretariat.db.journal_reading import load_deleted_rows
from secretariat.features.association.queries import load_time_zone
from secretariat.features.mail.models import Mailing, Message
from secretariat.features.mail.queries.pending_messages import PendingMessage
from secretariat.features.mail.rules.message_states import IN_PROGRESS_STATES, SENT_STATES, UNSENT_STATES
from secretariat.features.press.models import PressContact, PressCoverage, PressRelease
from secretariat.features.press.rows import CoverageRow, PressContactRow, ReleaseRow
from secretariat.features.press.rules import article_key, is_stale, is_under_embargo
from secretariat.hookspecs.people import ExternalPerson


def load_last_exchanges(session: Session) -> dict[int, date]:
    """Map press contact ids to the date of their last exchange or article.

    Sending a release does not count as an exchange (NET-71).
    """
    last_published_on = func.max(PressCoverage.published_on).label("last_on")
    articles = session.execute(select(PressCoverage.author, last_published_on).group_by(PressCoverage.author))
    # Oldest first, so that the latest date stays if an author's name has several spellings.
    last_article_dates = {
        name_key(row.author): row.last_on for row in sorted(articles, key=lambda row: row.last_on) if row.author
    }

    contacts = session.execute(select(PressContact.id, PressContact.name, PressContact.heard_on))
    return {row.id: max(row.heard_on, last_article_dates.get(name_key(row.name), date.min)) for row in contacts}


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
    deliveries = _load_deliveries(session)

    rows = []
    for release in session.scalars(select(PressRelease).order_by(PressRelease.dated_on.desc(), PressRelease.id.desc())):
        delivery = deliveries[release.id]
        row = copy_fields(
            ReleaseRow,
            release,
            embargo_at=release.embargo_at.astimezone(zone) if release.embargo_at else None,
            is_embargoed=is_under_embargo(release.embargo_at, now),
            sent=len(delivery.sent_on_by_address),
            waiting=len(delivery.waiting_addresses),
            sent_on=min(delivery.sent_on_by_address.values(), default=None),
            coverage=coverage_counts[release.id],
        )
        rows.append(row)
    return tuple(rows)


@dataclass
class _Delivery:
    """Hold the addresses that one release has reached, and those for which it is still in the outbox."""

    sent_on_by_address: dict[str, date] = field(default_factory=dict)
    waiting_addresses: set[str] = field(default_factory=set)


def _load_deliveries(session: Session) -> defaultdict[int, _Delivery]:
    """Load the delivery of each release by id; one that was never queued has an empty delivery."""
    query = (
        select(Mailing.about_id, Message.address, Message.state, Message.sent_on)
        .select_from(Message)
        .join(Mailing)
        .where(Mailing.about_table == PressRelease.__tablename__)
    )

    deliveries: defaultdict[int, _Delivery] = defaultdict(_Delivery)
    for row in session.execute(query):
        address = row.address.casefold()
        if row.state in SENT_STATES and row.sent_on:
            deliveries[row.about_id].sent_on_by_address.setdefault(address, row.sent_on)
        elif row.state in IN_PROGRESS_STATES | UNSENT_STATES:
            deliveries[row.about_id].waiting_addresses.add(address)
    return deliveries


def load_coverage(session: Session, first_on: date = date.min, last_on: date = date.max) -> tuple[CoverageRow, ...]:
    """Load the distinct press mentions between two dates inclusive, newest first."""
    query = (
        select(PressCoverage, PressRelease.title)
        .outerjoin(PressRelease)
        .where(PressCoverage.published_on.between(first_on, last_on))
        .order_by(PressCoverage.published_on.desc(), PressCoverage.id.desc())
    )

    by_key: dict[str, CoverageRow] = {}
    for article, release_title in session.execute(query):
        key = article_key(article.link, article.medium, article.title, article.published_on)
        by_key.setdefault(key, copy_fields(CoverageRow, article, release=release_title or ""))
    return tuple(by_key.values())


def has_release_changed(message: PendingMessage) -> bool:
    """Return whether the press release was edited after this message was queued."""
    return message.has_changed(PressRelease, PressRelease.id == message.mailing.about_id)


def is_release_unwanted(message: PendingMessage) -> bool:
    """Return whether the recipient opted out or does not accept a running embargo (NET-71, NET-74)."""
    session = message.session
    embargo_at = session.scalar(select(PressRelease.embargo_at).where(PressRelease.id == message.mailing.about_id))
    has_address = func.lower(PressContact.email) == message.address.lower()
    contacts = session.scalars(select(PressContact).where(has_address)).all()
    if not contacts:
        return False

    is_embargoed = is_under_embargo(embargo_at, message.at)
    return all(contact.refused_on or (is_embargoed and not contact.accepts_embargo) for contact in contacts)


def iter_contacts_as_people(session: Session) -> Iterator[ExternalPerson]:
    """Yield the press contacts for privacy, including deleted ones that the journal still holds."""
    last = load_last_exchanges(session)
    table = PressContact.__tablename__
    for contact in session.scalars(select(PressContact).where(PressContact.name != "")):
        yield ExternalPerson(table, contact.id, contact.name, contact.email, last[contact.id], contact.medium)

    for row_id, (row, deleted_at) in load_deleted_rows(session, PressContact.metadata.tables[table]).items():
        if row["name"] and row["medium"]:  # anonymised contacts have no medium
            yield ExternalPerson(table, row_id, row["name"], row["email"], deleted_at, is_deleted=True)
