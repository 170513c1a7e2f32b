"""Keep a party's display name, keys and former names in step when it is renamed."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date

from secretariat.core.text_normalization import name_key, tidy_name_case
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_today
from secretariat.features.members.models import (
    CustomField,
    Party,
    PartyName,
)
from secretariat.features.members.rules.extra_fields import ExtraKind
from secretariat.features.members.rules.members import (
    PartyKind,
    build_party_sort_key,
    format_party_name,
)

_TYPO_MIN_SIMILARITY = 85


def update_party_names(party: Party) -> None:
    """Recompute a party's display name, name key and sort key from its kind and name parts."""
    party.name = format_party_name(party.kind, party.name, party.first_name, party.last_name)
    party.folded_name = name_key(party.name)
    party.sort_key = build_party_sort_key(party.kind, party.name, party.first_name, party.last_name)


def tidy_person_name(unit: WriteUnit, party: Party) -> None:
    """Correct the case of a person's name. That of an organisation is kept, since it may be an acronym."""
    if party.kind is PartyKind.PERSON:
        old_name = party.name
        party.first_name = tidy_name_case(party.first_name)
        party.last_name = tidy_name_case(party.last_name)
        update_party_names(party)
        if party.name != old_name:
            record_rename(unit, party, old_name)


def record_rename(unit: WriteUnit, party: Party, old_name: str) -> None:
    """Keep a party's old name as a former name, and update the custom fields that refer to the party.

    Users still search for old names and imported lists still use them. A mere spelling fix adds no former name.
    """
    old_key = name_key(old_name)
    new_key = name_key(party.name)
    if old_key != new_key:
        from rapidfuzz import fuzz

        today = load_today(unit)
        names = [row.name for row in _load_former_name_rows(unit, party)]
        is_spelling_fix = fuzz.ratio(old_key, new_key) >= _TYPO_MIN_SIMILARITY
        if not is_spelling_fix:
            names.append(old_name)
        set_former_names(unit, party, names, today)

    update_name_references(unit, old_name, party.name)


def set_former_names(unit: WriteUnit, party: Party, names: Sequence[str], until: date | None = None) -> None:
    """Replace a party's former names, ignoring its current name. New entries end on ``until``."""
    # The list is read backwards, so that the first spelling of a name wins.
    wanted = {name_key(name): name for name in reversed(names) if name_key(name) not in ("", name_key(party.name))}

    for row in _load_former_name_rows(unit, party):
        key = name_key(row.name)
        if key in wanted:
            del wanted[key]  # it is stored already
        else:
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
