"""Tell what has changed since a mailing was queued, for the checks that run just before sending."""

from __future__ import annotations

from collections.abc import Collection
from datetime import datetime
from typing import Any, NamedTuple

from sqlalchemy import ColumnElement, exists, func, select
from sqlalchemy.orm import Session

from secretariat.db.change_journal import journal_change, unpack_row_values
from secretariat.db.model_base import Record
from secretariat.features.mail.models import Mailing
from secretariat.features.mail.rules.recipient_ids import NO_PARTY_ID


def has_changed_since_mailing(
    session: Session, mailing_id: int, model: type[Record], condition: ColumnElement[bool]
) -> bool:
    """Return whether any row of ``model`` matching the condition changed after the mailing was queued."""
    change = journal_change.c
    queued_entry = select(change.entry_id).where(*_is_insertion_of_mailing(mailing_id))
    since = select(change.id).where(
        change.entry_id > queued_entry.scalar_subquery(),
        change.table_name == model.__tablename__,
        exists().where(condition, model.id.between(change.first_id, change.last_id)),
    )
    return session.scalar(since.limit(1)) is not None


def build_changed_since_mailing(mailing_id: int, model: type[Record]) -> ColumnElement[bool]:
    """Build the SQL condition that a row of ``model`` was added or changed after the mailing was queued."""
    change = journal_change.c
    queued_entry = select(func.min(change.entry_id)).where(*_is_insertion_of_mailing(mailing_id))
    return exists().where(
        change.entry_id > queued_entry.correlate(None).scalar_subquery(),
        change.table_name == model.__tablename__,
        model.id.between(change.first_id, change.last_id),
    )


def _is_insertion_of_mailing(mailing_id: int) -> tuple[ColumnElement[bool], ...]:
    """Build the SQL conditions for the journal's change that created a mailing."""
    change = journal_change.c
    return change.table_name == Mailing.__tablename__, change.first_id == mailing_id, change.operation == "insert"


def load_changes_since_mailing(
    session: Session, mailing_id: int, model: type[Record], condition: ColumnElement[bool]
) -> dict[int, dict[str, Any]]:
    """Load the columns of the matching rows that have changed since the mailing was queued.

    Returns {row id: {column name: value when the mailing was queued}}, as the journal recorded it.
    """
    change = journal_change.c
    queued_entry = select(func.min(change.entry_id)).where(*_is_insertion_of_mailing(mailing_id))
    query = select(change.first_id, change.before, change.after).where(
        change.entry_id > queued_entry.correlate(None).scalar_subquery(),
        change.table_name == model.__tablename__,
        change.operation.in_(("insert", "update")),
        change.first_id.in_(select(model.id).where(condition)),
    )

    former: dict[int, dict[str, Any]] = {}
    latest: dict[int, dict[str, Any]] = {}
    for id_, before, after in session.execute(query.order_by(change.id)):
        written = unpack_row_values(after) or {}

        # The earliest change of a column gives its former value, which is None for an inserted row.
        former[id_] = {**dict.fromkeys(written), **(unpack_row_values(before) or {}), **former.get(id_, {})}
        latest.setdefault(id_, {}).update(written)

    return {
        id_: {name: value for name, value in values.items() if value != latest[id_].get(name)}
        for id_, values in former.items()
    }


class PendingMessage(NamedTuple):
    """Describe a letter or e-mail about to be sent, for staleness checks. A guest has ``NO_PARTY_ID``."""

    session: Session
    mailing: Mailing
    party_ids: Collection[int]
    address: str
    at: datetime
    message_id: int | None = None
    is_parent_copy: bool = False  # ``party_ids`` are then the children

    @property
    def is_email(self) -> bool:
        """Return whether ``address`` is an e-mail address rather than the lines of an envelope."""
        return "@" in self.address

    @property
    def has_guest(self) -> bool:
        """Return whether a recipient has no party record."""
        return NO_PARTY_ID in self.party_ids

    def has_changed(self, model: type[Record], condition: ColumnElement[bool]) -> bool:
        """Return whether any row of ``model`` matching the condition changed since this mail was queued."""
        return has_changed_since_mailing(self.session, self.mailing.id, model, condition)

    def has_deleted(self, *models: type[Record]) -> bool:
        """Return whether any row of these models was deleted since this mail was queued: ``has_changed`` misses it."""
        change = journal_change.c
        queued_entry = select(change.entry_id).where(*_is_insertion_of_mailing(self.mailing.id))
        deletions = select(change.id).where(
            change.entry_id > queued_entry.correlate(None).scalar_subquery(),
            change.table_name.in_([model.__tablename__ for model in models]),
            change.operation == "delete",
        )
        return self.session.scalar(deletions.limit(1)) is not None
