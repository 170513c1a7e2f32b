"""Offer the persons of the directory, each with their organisation, in a name picker."""

from collections.abc import Iterable

from secretariat.core.i18n import _
from secretariat.core.name_matching import NameChoice
from secretariat.features.committees.rows import CommitteePersonChoice
from secretariat.ui.widgets.name_picker import NamePicker, Outsiders


def describe_person(person: CommitteePersonChoice) -> NameChoice[CommitteePersonChoice]:
    label = f"{person.name} — {person.organisation}" if person.organisation else person.name
    return NameChoice(
        person, person.name, label, aliases=(person.organisation,), key=person.search_key, details=person.details
    )


def build_person_picker(
    people: Iterable[CommitteePersonChoice] = (), outsiders: Outsiders = Outsiders.REFUSED
) -> NamePicker[CommitteePersonChoice]:
    return NamePicker(map(describe_person, people), outsiders)


def announce_new_person(person: CommitteePersonChoice | str) -> tuple[str, str] | None:
    """Return the hint of a form's field for somebody who will be added to the directory."""
    if isinstance(person, str):
        return "help", _("{name} is not in the list. This person will be added, but not as a member.", name=person)
    return None
