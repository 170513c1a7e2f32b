"""Load the names that the association and its officers had when minutes were finished."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.core.name_comparison import is_named_in
from secretariat.db.change_journal import load_journal_history
from secretariat.features.association.queries import load_association_detail
from secretariat.features.association.rows import AssociationDetail
from secretariat.features.committees.rows import OfficerRow, OfficersDiff
from secretariat.features.meetings.minutes.models import SignedDocument
from secretariat.features.meetings.minutes.queries.last_version import find_last_content, find_last_document
from secretariat.features.members.models import Party

_HISTORY_LIMIT = 10_000


def load_association_of_the_day(session: Session, meeting_id: int) -> AssociationDetail:
    """Load the association's details for a new document about a finished meeting.

    The name is that of the last version. So is the address, unless it was still incomplete then: entering it afterwards
    does not mean that the association moved.
    """
    current = load_association_detail(session)
    content = find_last_content(session, meeting_id)
    if content is None:
        return current

    former = replace(current, **content.identity)
    had_address = former.street or former.locality
    was_in_other_city = former.city not in ("", current.city)
    if had_address or was_in_other_city:
        return former
    return replace(current, name=former.name)


def restore_officer_names(
    session: Session, meeting_id: int, change: OfficersDiff, text: str
) -> tuple[OfficersDiff, list[str]]:
    """Name officers as the finished ``text`` does; return them with a notice for each one who was renamed since."""
    notices = []

    def restore(officer: OfficerRow) -> OfficerRow:
        former = _load_former_values(session, meeting_id, officer.person_id)
        first_name = former.get("first_name", officer.first_name)
        last_name = former.get("last_name", officer.last_name)
        former_name = f"{first_name} {last_name}".strip()
        name = f"{officer.first_name} {officer.last_name}".strip()
        if former_name == name or not is_named_in(former_name, text):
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


def _load_former_values(session: Session, meeting_id: int, party_id: int) -> dict[str, Any]:
    """Load, for the columns of a party that changed since a meeting's last version, the value that they had then."""
    version = find_last_document(session, meeting_id)
    if not isinstance(version, SignedDocument):
        return {}
    finishing_entries = load_journal_history(session, table=SignedDocument.__tablename__, row_id=version.id, limit=1)
    if not finishing_entries:
        return {}

    values = {}
    history = load_journal_history(session, table=Party.__tablename__, row_id=party_id, limit=_HISTORY_LIMIT)
    for entry in history:  # newest first
        if entry.id > finishing_entries[0].id:
            values.update({name: old for name, (old, _new) in entry.changed.items() if old is not None})
    return values
