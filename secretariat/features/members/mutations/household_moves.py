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
from secretariat.features.members.queries.households import load_guardian, load_housemates, load_wards
from secretariat.features.members.rules.age import is_adult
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

    housemates = [unit.get(Party, row.party_id) for row in load_housemates(unit.session, party.id, today)]
    family = _load_guardian_and_wards(unit, party, today)
    family_at_home = [person for person in family if old and get_home_address(person) == old]
    others = [person for person in dict.fromkeys((*housemates, *family_at_home)) if get_home_address(person) != new]
    if not others:
        return
    # Nobody moves when the first address of a household is entered.
    if not old and not any(get_home_address(person) for person in others):
        return

    leaves_household = any(person in others for person in housemates)
    if not _ask_if_moving_alone(party, others, leaves_household):
        _set_address(others, new)
        return

    if leaves_household:
        remove_from_household(unit, party.id)
    # Those who stay may have been written to at this person's address.
    _set_address([person for person in others if not get_home_address(person)], old)


def _ask_if_moving_alone(party: Party, others: list[Party], leaves_household: bool) -> bool:
    text = _("The new address can also be saved for {names}.", names=format_list([person.name for person in others]))
    if leaves_household:
        text = join_texts(text, _("Otherwise, {name} leaves the household.", name=party.name))

    question = ActionQuestion(
        title=_("Is the whole household moving?"),
        text=text,
        proposed=_("Change for everybody"),
        alternative=_("Change for this person only"),
    )
    return chooses_alternative(question)


def _load_guardian_and_wards(unit: WriteUnit, party: Party, today: date) -> list[Party]:
    """Load the guardian who is or acts for a person, with all the children of that guardian."""
    guardian = None if is_adult(party.born_on, today) else load_guardian(unit.session, party.id, today)
    guardian_id = guardian.party_id if guardian else party.id
    ward_ids = (row.party_id for row in load_wards(unit.session, guardian_id, today))
    return [unit.get(Party, party_id) for party_id in (guardian_id, *ward_ids)]


def _set_address(parties: list[Party], address: dict[str, str]) -> None:
    for party in parties:
        for name, value in address.items():
            setattr(party, name, value)
        set_departement(party)
