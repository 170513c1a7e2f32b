"""Query the letter templates, customised or default."""

from __future__ import annotations

from datetime import datetime

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.member_kind import MemberKind
from secretariat.core.text_pictures import PICTURE_PREFIX
from secretariat.db.change_journal import journal_change, journal_entry
from secretariat.db.pictures import load_pictures
from secretariat.features.association.default_letter_texts import load_default_subject, load_default_template
from secretariat.features.association.models import (
    Association,
    CustomisedTemplate,
)


def load_template_body(session: Session, name: str) -> str:
    """Load the body of a letter template: the customised one, otherwise the default."""
    customised = select(CustomisedTemplate.body).where(CustomisedTemplate.name == name).scalar_subquery()
    body, member_kind = session.execute(select(customised, select(Association.member_kind).scalar_subquery())).one()
    return body or load_default_template(name, has_organisations=member_kind is not MemberKind.PERSONS)


def load_template_pictures(session: Session) -> dict[str, bytes]:
    """Load the pictures of all the templates, by name."""
    bodies = session.scalars(select(CustomisedTemplate.body).where(CustomisedTemplate.body.contains(PICTURE_PREFIX)))
    return load_pictures(session, " ".join(bodies))


def load_template_last_change(session: Session, name: str) -> tuple[str, datetime] | None:
    """Load ``(author, time)`` of a template's last change, or None if it is not customised."""
    entry = journal_entry.c
    change = journal_change.c
    template_id = select(CustomisedTemplate.id).where(CustomisedTemplate.name == name).scalar_subquery()
    query = select(entry.actor, entry.at).join(journal_change, change.entry_id == entry.id)
    query = query.where(change.table_name == CustomisedTemplate.__tablename__, change.first_id == template_id)
    last_change = session.execute(query.order_by(entry.id.desc()).limit(1)).first()
    return (last_change.actor, last_change.at) if last_change else None


def load_customised_template_names(session: Session) -> frozenset[str]:
    """Load the names of the templates whose body or subject was customised."""
    return frozenset(session.scalars(select(CustomisedTemplate.name)))


def load_template_subject(session: Session, name: str) -> str:
    """Load the subject of a letter template: the customised one, otherwise the default."""
    customised = session.scalar(select(CustomisedTemplate.subject).where(CustomisedTemplate.name == name))
    return customised or load_default_subject(name)
