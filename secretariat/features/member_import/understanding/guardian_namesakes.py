"""Tell apart the parents who have the same name."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field

from secretariat.core.text_normalization import name_key
from secretariat.features.members.commands import NewContact
from secretariat.features.members.rules.families import Resident, is_same_street


@dataclass(eq=False)
class GuardianFamily:
    """Hold what identifies an adult. A guardian who is no member has no postal address but that of her ``wards``.

    ``listed`` holds her details as written on her wards' lines.
    """

    person: Resident
    is_new: bool = False  # whether the import creates her
    wards: list[Resident] = field(default_factory=list)
    listed: list[NewContact] = field(default_factory=list)

    @property
    def _residents(self) -> list[Resident]:
        return [self.person, *self.wards]

    def shares_detail(self, parent: NewContact, child: Resident) -> bool:
        """Return whether a parent or her child has an e-mail address, a phone or a postal address of this family."""
        if _collect_details([parent, child]) & _collect_details([*self._residents, *self.listed]):
            return True
        return any(is_same_street(child, resident) for resident in self._residents)

    def contradicts(self, parent: NewContact, child: Resident) -> bool:
        """Return whether a parent who shares no detail with this family must be somebody else."""
        has_email = self.person.email or any(contact.email for contact in self.listed)
        has_other_email = bool(parent.email and has_email)
        lives_elsewhere = bool(child.street) and any(resident.street for resident in self._residents)

        # A mistake would send one family's mail to another, so one difference is enough.
        if self.wards:
            return has_other_email or lives_elsewhere

        # A member may have two e-mail addresses, or live apart from her child.
        if child.street and self.person.street:
            return has_other_email
        return has_other_email and name_key(child.last_name) != name_key(self.person.last_name)


def find_family(parent: NewContact, child: Resident, namesakes: Sequence[GuardianFamily]) -> GuardianFamily | None:
    """Return the family of a child's parent among those of her ``namesakes``, or None if she is another person."""
    for family in namesakes:
        if family.shares_detail(parent, child):
            return family

    possible = [family for family in namesakes if not family.contradicts(parent, child)]
    if len(possible) == 1:
        return possible[0]
    # Nothing says which of several known persons is meant, but brothers and sisters still share a new one.
    return next((family for family in possible if family.is_new), None)


def _collect_details(persons: Sequence[Resident | NewContact]) -> set[str]:
    """Return the e-mail addresses and phone numbers of persons."""
    details = set()
    for person in persons:
        details |= {person.email.lower(), person.phone, person.mobile}
    return details - {""}
