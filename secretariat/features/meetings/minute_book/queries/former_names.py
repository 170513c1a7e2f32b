"""Load from the history the names that the association and its officers had when minutes were finished."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.core.text_normalization import normalize
from secretariat.db.change_journal import load_journal_history
from secretariat.features.association.models import Association
from secretariat.features.association.queries import load_association, load_association_detail
from secretariat.features.association.rows import AssociationDetail
from secretariat.features.committees.rows import OfficerRow, OfficersDiff
from secretariat.features.meetings.minute_book.models import SignedDocument
from secretariat.features.meetings.minute_book.queries.last_version import load_last_content
from secretariat.features.meetings.minute_book.rules import SealKind
from secretariat.features.members.models import Party

_ADDRESS_COLUMNS = ("street", "locality", "postcode", "city")
_HISTORY_LIMIT = 10_000


def load_former_association(session: Session, meeting_id: int) -> AssociationDetail:
    """Load the association with the name and address of a meeting's last version, as far as they are known."""
    association = load_association_detail(session)
    former = _load_former_values(session, meeting_id, Association.__tablename__, load_association(session).id)
    address = {name: former[name] for name in _ADDRESS_COLUMNS if name in former}
    name = load_last_content(session, meeting_id).get("association", association.name)
    return replace(association, name=name, **address)


def restore_officer_names(
    session: Session, meeting_id: int, change: OfficersDiff, text: str
) -> tuple[OfficersDiff, list[str]]:
    """Name officers as the finished ``text`` does; return them with a notice for each one who was renamed since."""
    notices = []

    def restore(officer: OfficerRow) -> OfficerRow:
        former = _load_former_values(session, meeting_id, Party.__tablename__, officer.person_id)
        first_name = former.get("first_name", officer.first_name)
        last_name = former.get("last_name", officer.last_name)
        former_name = f"{first_name} {last_name}".strip()
        name = f"{officer.first_name} {officer.last_name}".strip()
        if former_name == name or normalize(former_name) not in normalize(text):
            return officer

        notice = _(
            "{former} is now named {name}. These documents keep the name given in the minutes.",
            former=former_name,
            name=name,
        )
        notices.append(notice)
        return replace(officer, first_name=first_name, last_name=last_name)

    restored = replace(
        change,
        outgoing=tuple(map(restore, change.outgoing)),
        incoming=tuple(map(restore, change.incoming)),
        changed=tuple(map(restore, change.changed)),
        unchanged=tuple(map(restore, change.unchanged)),
    )
    return restored, notices


def _load_former_values(session: Session, meeting_id: int, table: str, row_id: int) -> dict[str, Any]:
    """Load, for the columns of a row that changed since a meeting's last version, the value that they had then."""
    versions = select(SignedDocument.id).where(
        SignedDocument.meeting_id == meeting_id, SignedDocument.kind != SealKind.ERRATUM
    )
    version_id = max(session.scalars(versions), default=0)
    finishing = load_journal_history(session, table=SignedDocument.__tablename__, row_id=version_id, limit=1)
    if not finishing:
        return {}

    values = {}
    for entry in load_journal_history(session, table=table, row_id=row_id, limit=_HISTORY_LIMIT):  # newest first
        if entry.id > finishing[0].id:
            values.update({name: old for name, (old, _new) in entry.changed.items() if old is not None})
    return values
