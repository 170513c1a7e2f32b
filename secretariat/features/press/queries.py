"""Load press contacts and media coverage."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.core.field_copying import copy_fields
from secretariat.core.text_normalization import name_key, normalize
from secretariat.db.journal_reading import load_deleted_rows
from secretariat.features.mail.queries.pending_messages import PendingMessage
from secretariat.features.press.models import PressContact, PressCoverage
from secretariat.features.press.rows import CoverageRow, PressContactRow
from secretariat.features.press.rules import article_key, is_stale
from secretariat.hookspecs.people import ExternalPerson


def load_last_exchanges(session: Session) -> dict[int, date]:
    """Map press contact ids to the date of their last exchange or article.

    Writing to a contact does not count as an exchange (NET-71).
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


def load_coverage(session: Session, first_on: date = date.min, last_on: date = date.max) -> tuple[CoverageRow, ...]:
    """Load the distinct press mentions between two dates inclusive, newest first."""
    query = (
        select(PressCoverage)
        .where(PressCoverage.published_on.between(first_on, last_on))
        .order_by(PressCoverage.published_on.desc(), PressCoverage.id.desc())
    )

    by_key: dict[str, CoverageRow] = {}
    for article in session.scalars(query):
        key = article_key(article.link, article.medium, article.title, article.published_on)
        by_key.setdefault(key, copy_fields(CoverageRow, article))
    return tuple(by_key.values())


def has_contact_opted_out(message: PendingMessage) -> bool:
    """Return whether the press contact at a queued message's address has opted out (NET-71)."""
    has_address = func.lower(PressContact.email) == message.address.lower()
    refusals = select(PressContact.id).where(has_address, PressContact.refused_on.is_not(None))
    return message.session.scalar(refusals.limit(1)) is not None


def iter_contacts_as_people(session: Session) -> Iterator[ExternalPerson]:
    """Yield the press contacts for privacy, including deleted ones that the journal still holds."""
    last = load_last_exchanges(session)
    table = PressContact.__tablename__
    for contact in session.scalars(select(PressContact).where(PressContact.name != "")):
        yield ExternalPerson(table, contact.id, contact.name, contact.email, last[contact.id], contact.medium)

    for row_id, (row, deleted_at) in load_deleted_rows(session, PressContact.metadata.tables[table]).items():
        if row["name"] and row["medium"]:  # anonymised contacts have no medium
            yield ExternalPerson(table, row_id, row["name"], row["email"], deleted_at, is_deleted=True)
