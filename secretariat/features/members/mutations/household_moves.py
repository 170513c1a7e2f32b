"""Ask whether a household follows the person whose postal address changes (decision 068)."""

from __future__ import annotations

from datetime import date

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_list, join_texts
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.members.models import Party
from secretariat.features.members.mutations.edit_member import set_departement
from secretariat.features.members.mutations.households import remove_from_household
from secretariat.features.members.queries.households import load_housemates
from secretariat.features.members.rules.field_definitions import ADDRESS_FACTS

_HOME_FIELDS = tuple(name for name in ADDRESS_FACTS if name not in ("name", "attention"))


def get_home_address(party: Party) -> dict[str, str]:
    """Return the fields of a party's main address; empty if it has none."""
    return {name: getattr(party, name) for name in _HOME_FIELDS} if party.street or party.city else {}


def move_household(unit: WriteUnit, party: Party, old: dict[str, str], today: date) -> None:
    """Give a person's new address to those who lived with them, unless the user says that the person moves alone.

    ``old`` is the result of :func:`get_home_address` before the change.
    """
    new = get_home_address(party)
    if not new or new == old:
        return

    housemates = [(row, unit.get(Party, row.party_id)) for row in load_housemates(unit.session, party.id, today)]
    # A parent who is no member and has no address of her own is written to at her child's.
    others = [person for row, person in housemates if row.is_member or get_home_address(person)]
    others = [person for person in others if get_home_address(person) != new]
    if not others:
        return
    # Nobody moves when the first address of a household is entered.
    if not old and not any(get_home_address(person) for person in others):
        return

    if not _ask_if_moving_alone(party, others):
        _set_address(others, new)
        return

    remove_from_household(unit, party.id)
    # Those who stay may have been written to at this person's address.
    _set_address([person for person in others if not get_home_address(person)], old)


def _ask_if_moving_alone(party: Party, others: list[Party]) -> bool:
    question = ActionQuestion(
        title=_("Is the whole household moving?"),
        text=join_texts(
            _("The new address can also be saved for {names}.", names=format_list([person.name for person in others])),
            _("Otherwise, {name} leaves the household.", name=party.name),
        ),
        proposed=_("Change for everybody"),
        alternative=_("Change for this person only"),
    )
    return chooses_alternative(question)


def _set_address(parties: list[Party], address: dict[str, str]) -> None:
    for party in parties:
        for name, value in address.items():
            setattr(party, name, value)
        set_departement(party)
