"""Find the committee and the people that an election names, and create those that are missing."""

from __future__ import annotations

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.committees.models import Committee
from secretariat.features.committees.queries.mandates import (
    find_committee_by_kind,
    find_committee_by_name,
)
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.members.commands import NewContact
from secretariat.features.members.models import Party
from secretariat.features.members.mutations.find_or_create_persons import build_person
from secretariat.features.members.rules.name_parsing import split_full_name


class CommitteeNameTakenError(UserError):
    """Raised when another committee has the same name."""


def resolve_committee(unit: WriteUnit, choice: int | CommitteeKind) -> Committee:
    """Return the committee with an id, or the one of a kind as :func:`get_or_create_committee` does.

    Raises ``CommitteeNameTakenError`` if the committee to create has the name of another.
    """
    if isinstance(choice, CommitteeKind):
        return get_or_create_committee(unit, choice)
    return unit.get(Committee, choice)


def get_or_create_committee(unit: WriteUnit, kind: CommitteeKind) -> Committee:
    """Return the first committee of a kind, or create one named after the kind.

    Raises ``CommitteeNameTakenError`` if a committee of another kind has that name.
    """
    if committee := find_committee_by_kind(unit.session, kind):
        return committee

    name = _(kind.label)
    if other := find_committee_by_name(unit.session, name):
        raise CommitteeNameTakenError(
            N_(
                "“{name}” already exists with the kind “{kind}”. "
                "Change its kind or its name in Meetings › Officers and board."
            ),
            name=name,
            kind=_(other.kind.label),
        )

    return unit.add(Committee(kind=kind, name=name))


def add_person_by_name(unit: WriteUnit, full_name: str) -> Party:
    """Add a person who is not a member and is known only by name."""
    name = split_full_name(full_name)
    contact = NewContact(civility=name.civility, first_name=name.first_name, last_name=name.last_name)
    return unit.add(build_person(contact))
