"""What every addition to a record begins with."""

from __future__ import annotations

from secretariat.base.errors import Refusal
from secretariat.base.i18n import N_
from secretariat.members.reads import survivor
from secretariat.members.records import Party
from secretariat.store.units import WriteUnit


class Archived(Refusal):
    """Nothing is added to a record that was put away."""


def open_record(unit: WriteUnit, party_id: int) -> Party:
    """The party that something is added to, or the one that absorbed it. Raises ``NotFound``, ``Archived``."""
    party = unit.get(Party, survivor(unit.session, party_id))
    if party.is_archived:
        raise Archived(N_("“{name}” is archived: bring the record back first."), name=party.name)
    return party
