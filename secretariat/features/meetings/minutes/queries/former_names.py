"""Load the names that the association and its officers had when minutes were finished."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.core.name_comparison import is_named_in
from secretariat.db.change_journal import load_journal_history
from secretariat.features.association.queries import load_association_detail
from secretariat.features.association.rows import AssociationDetail
from secretariat.features.committees.rows import OfficerRow, OfficersDiff
from secretariat.features.meetings.minutes.queries.last_version import find_last_content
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


def restore_officer_names(session: Session, change: OfficersDiff, text: str) -> tuple[OfficersDiff, list[str]]:
    """Name officers as the finished ``text`` does; return them with a notice for each one who was renamed since."""
    notices = []

    def restore(officer: OfficerRow) -> OfficerRow:
        name = f"{officer.first_name} {officer.last_name}".strip()
        if is_named_in(name, text):
            return officer
        former = next((row for row in _iter_former_names(session, officer) if is_named_in(" ".join(row), text)), None)
        if former is None:
            return officer

        notice = _(
            "{former} is now named {name}. These documents keep the name given in the minutes.",
            former=" ".join(former).strip(),
            name=name,
        )
        notices.append(notice)
        return replace(officer, first_name=former[0], last_name=former[1])

    restored = replace(
        change,
        outgoing=tuple(map(restore, change.outgoing)),
        incoming=tuple(map(restore, change.incoming)),
        changed=tuple(map(restore, change.changed)),
        unchanged=tuple(map(restore, change.unchanged)),
    )
    return restored, notices


def _iter_former_names(session: Session, officer: OfficerRow) -> Iterator[tuple[str, str]]:
    """Yield the (first name, last name) pairs that an officer's record has had, newest first."""
    values = {"first_name": officer.first_name, "last_name": officer.last_name}
    for entry in load_journal_history(
        session, table=Party.__tablename__, row_id=officer.person_id, limit=_HISTORY_LIMIT
    ):
        if former := {name: old for name, (old, _new) in entry.changed.items() if name in values and old is not None}:
            values |= former
            yield values["first_name"], values["last_name"]
