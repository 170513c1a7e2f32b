"""Ask whether those who live with a person follow her when her postal address changes.

See docs/design/members.md#families.
"""

from __future__ import annotations

from datetime import date
from typing import NamedTuple

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_list
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.members.models import Party
from secretariat.features.members.mutations.edit_member import set_departement
from secretariat.features.members.queries.family_directory import FamilyDirectory
from secretariat.features.members.queries.households import load_household_id, load_housemates, load_wards
from secretariat.features.members.rows import RelativeRow
from secretariat.features.members.rules.field_definitions import MAIN_ADDRESS_FACTS


class Home(NamedTuple):
    """The address on a person's record, and the ids of the relatives who live with her."""

    address: dict[str, str]
    housemate_ids: set[int]


def load_home(unit: WriteUnit, party_id: int, today: date) -> Home:
    """Load a person's home, before her record is changed."""
    housemate_ids: set[int] = set()
    if load_household_id(unit.session, party_id) is not None:
        housemate_ids = FamilyDirectory(unit.session, today, party_id).find_housemate_ids(party_id)
    return Home(_get_address(unit.get(Party, party_id)), housemate_ids)


def move_household(unit: WriteUnit, party: Party, old: Home, today: date) -> None:
    """Give a person's new address to those of her household who lived with her, unless the user says she moves alone.

    Nobody leaves the household, which may have several homes.
    """
    new = _get_address(party)
    if not new or new == old.address:
        return

    rows = [row for row in load_housemates(unit.session, party.id, today) if row.party_id in old.housemate_ids]
    others = {row: unit.get(Party, row.party_id) for row in rows}
    others = {row: person for row, person in others.items() if _get_address(person) != new}
    # A parent who is no member and has no address of her own is written to at her child's, so she follows by herself.
    addressed = [person for row, person in others.items() if row.is_member or _get_address(person)]
    if not addressed:
        return
    # Nobody moves when the first address of a household is entered.
    if not old.address and not any(map(_get_address, addressed)):
        return

    if _ask_if_moving_alone([row.name for row in others]):
        # Those who stay may have been written to at this person's address.
        former = old.address or next(filter(None, map(_get_address, addressed)))
        staying = [person for row, person in others.items() if _needs_own_address(unit, row, party, today)]
        _set_address([person for person in staying if not _get_address(person)], former)
    else:
        _set_address(addressed, new)


def _needs_own_address(unit: WriteUnit, relative: RelativeRow, mover: Party, today: date) -> bool:
    """Return whether a relative who stays is a member, or the guardian of both the mover and another child."""
    ward_ids = [ward.party_id for ward in load_wards(unit.session, relative.party_id, today)]
    return relative.is_member or (mover.id in ward_ids and len(ward_ids) > 1)


def _get_address(party: Party) -> dict[str, str]:
    """Return the fields of a party's main address; empty if it has none."""
    return {name: getattr(party, name) for name in MAIN_ADDRESS_FACTS} if party.street or party.city else {}


def _ask_if_moving_alone(names: list[str]) -> bool:
    question = ActionQuestion(
        title=_("Who is moving?"),
        text=_("The new address can also be saved for {names}.", names=format_list(names)),
        proposed=_("Change for everybody"),
        alternative=_("Change for this person only"),
    )
    return chooses_alternative(question)


def _set_address(parties: list[Party], address: dict[str, str]) -> None:
    for party in parties:
        for name, value in address.items():
            setattr(party, name, value)
        set_departement(party)
