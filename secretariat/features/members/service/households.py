"""Manage households and the legal guardians of minors."""

from __future__ import annotations

from collections.abc import Collection, Iterable

from secretariat.core.i18n import N_
from secretariat.features.association.base_service import BaseService, today_query_method
from secretariat.features.association.queries import load_association
from secretariat.features.members.commands import NewGuardian
from secretariat.features.members.models import Party
from secretariat.features.members.mutations import guardians, households
from secretariat.features.members.queries.family_proposals import load_proposed_families


class HouseholdActions(BaseService):
    """Group persons into households, and name guardians."""

    proposed_families = today_query_method(load_proposed_families)

    def accept_families(self, families: Iterable[Collection[int]]) -> None:
        """Make a household of each group of party ids, and stop proposing families."""
        with self._store.write(N_("Proposed families reviewed")) as unit:
            for party_ids in families:
                households.group_into_household(unit, party_ids)
            load_association(unit.session).needs_family_review = False

    def group_into_household(self, party_ids: Collection[int]) -> int:
        """Put persons in one household, together with those who already live with them, and return its id.

        Raises ``UserError`` for fewer than two persons, or for an organisation.
        """
        with self._store.write(N_("{count} people grouped into a household"), count=len(set(party_ids))) as unit:
            return households.group_into_household(unit, party_ids)

    def remove_from_household(self, party_id: int) -> None:
        """Take a person out of their household, if any. A household left with one person is deleted."""
        with self._store.write() as unit:
            unit.label(N_("{name} removed from the household"), name=unit.get(Party, party_id).name)
            households.remove_from_household(unit, party_id)

    def set_guardian(self, minor_id: int, guardian: int | NewGuardian | None) -> int | None:
        """Name, replace or remove a minor's guardian, as :func:`guardians.set_guardian` does."""
        with self._store.write() as unit:
            unit.label(N_("Legal guardian of {name} changed"), name=unit.get(Party, minor_id).name)
            return guardians.set_guardian(unit, minor_id, guardian)
