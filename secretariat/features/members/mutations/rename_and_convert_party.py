"""Update derived and former names when a party is renamed, or converted between person and organisation."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from zoneinfo import ZoneInfo

from sqlalchemy import or_

from secretariat.core.i18n import N_
from secretariat.core.text_normalization import name_key
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_time_zone
from secretariat.features.members.models import Contact, CustomField, Party, PartyName
from secretariat.features.members.rules import PartyKind, build_party_sort_key, format_party_name
from secretariat.features.members.rules.errors import InUseError
from secretariat.features.members.rules.extra_fields import ExtraKind
from secretariat.features.members.rules.name_parsing import split_full_name

_TYPO_MIN_SIMILARITY = 85


def update_party_names(party: Party) -> None:
    """Recompute a party's display name, name key and sort key from its kind and name parts."""
    party.name = format_party_name(party.kind, party.name, party.first_name, party.last_name)
    party.folded_name = name_key(party.name)
    party.sort_key = build_party_sort_key(party.kind, party.name, party.first_name, party.last_name)


def record_rename(unit: WriteUnit, party: Party, old_name: str) -> None:
    """Keep a party's old name as a former name, and update the custom fields that refer to the party.

    Users still search for old names and imported lists still use them. A mere spelling fix adds no former name.
    """
    if name_key(old_name) != name_key(party.name):
        from rapidfuzz import fuzz

        is_other = fuzz.ratio(name_key(old_name), name_key(party.name)) < _TYPO_MIN_SIMILARITY
        today = unit.now.astimezone(ZoneInfo(load_time_zone(unit.session))).date()
        set_former_names(
            unit, party, [*(row.name for row in _load_former_name_rows(unit, party)), *[old_name] * is_other], today
        )
    update_name_references(unit, old_name, party.name)


def set_former_names(unit: WriteUnit, party: Party, names: Sequence[str], until: date | None = None) -> None:
    """Replace a party's former names, ignoring its current name. New entries end on ``until``."""
    wanted = {name_key(name): name for name in reversed(names) if name_key(name) not in ("", name_key(party.name))}
    for row in _load_former_name_rows(unit, party):
        if wanted.pop(name_key(row.name), None) is None:
            unit.delete(row)
    for name in reversed(wanted.values()):
        unit.add(PartyName(party_id=party.id, name=name, until=until))


def _load_former_name_rows(unit: WriteUnit, party: Party) -> list[PartyName]:
    return unit.session.query(PartyName).filter_by(party_id=party.id).order_by(PartyName.id).all()


def update_name_references(unit: WriteUnit, old_name: str, new_name: str) -> None:
    """Replace a member's old name with the new one in all custom fields that refer to a member."""
    if old_name == new_name:
        return
    names = [row.name for row in unit.session.query(CustomField.name).filter_by(kind=ExtraKind.MEMBER)]
    if not names:
        return
    for party in unit.session.query(Party).filter(Party.extra != {}):
        if changed := {name: new_name for name in names if party.extra.get(name) == old_name}:
            party.extra = party.extra | changed


def toggle_party_kind(unit: WriteUnit, party: Party) -> None:
    """Convert an organisation to a person or the reverse.

    Raises ``InUseError`` if the party has contacts or is one.
    """
    contacts = unit.session.query(Contact).filter(
        or_(Contact.organisation_id == party.id, Contact.person_id == party.id)
    )
    if contacts.first() is not None:
        raise InUseError(N_("“{name}” has contacts, or is one: remove them first."), name=party.name)
    if party.kind is PartyKind.PERSON:
        party.kind = PartyKind.ORGANISATION
        party.civility = party.first_name = party.last_name = ""
    else:
        party.kind = PartyKind.PERSON
        party.civility, party.first_name, party.last_name, function = split_full_name(party.name)
        party.profession = party.profession or function
    old_name = party.name
    update_party_names(party)
    update_name_references(unit, old_name, party.name)
