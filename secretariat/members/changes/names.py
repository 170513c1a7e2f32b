"""What follows when a member is called otherwise, or turns out to be a person, or an organisation."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from zoneinfo import ZoneInfo

from sqlalchemy import or_

from secretariat.association.reads import time_zone
from secretariat.base.i18n import N_
from secretariat.base.text import bare
from secretariat.members.records import Contact, OwnField, Party, PartyName
from secretariat.members.rules import PartyKind, party_name, party_sort_key
from secretariat.members.rules.extra import ExtraKind
from secretariat.members.rules.names import split_full_name
from secretariat.members.rules.refusals import InUse
from secretariat.store.units import WriteUnit

_CORRECTED_FROM = 85


def call(party: Party) -> None:
    """Give a party the name that its kind and its parts make, and what lists and searches find it by."""
    party.name = party_name(party.kind, party.name, party.first_name, party.last_name)
    party.folded_name = bare(party.name)
    party.sort_key = party_sort_key(party.kind, party.name, party.first_name, party.last_name)


def renamed(unit: WriteUnit, party: Party, before: str) -> None:
    """People go on searching for the old name, and lists bring it back; a letter put right makes no old name."""
    if bare(before) != bare(party.name):
        from rapidfuzz import fuzz

        is_other = fuzz.ratio(bare(before), bare(party.name)) < _CORRECTED_FROM
        today = unit.now.astimezone(ZoneInfo(time_zone(unit.session))).date()
        set_former_names(unit, party, [*(row.name for row in _former(unit, party)), *[before] * is_other], today)
    follow_name(unit, before, party.name)


def set_former_names(unit: WriteUnit, party: Party, names: Sequence[str], until: date | None = None) -> None:
    """Make a party's former names the ones given, but for the one that it bears; new ones were borne until a day."""
    wanted = {bare(name): name for name in reversed(names) if bare(name) not in ("", bare(party.name))}
    for row in _former(unit, party):
        if wanted.pop(bare(row.name), None) is None:
            unit.delete(row)
    for name in reversed(wanted.values()):
        unit.add(PartyName(party_id=party.id, name=name, until=until))


def _former(unit: WriteUnit, party: Party) -> list[PartyName]:
    return unit.session.query(PartyName).filter_by(party_id=party.id).order_by(PartyName.id).all()


def follow_name(unit: WriteUnit, before: str, after: str) -> None:
    """Let the fields that name a member name it as it is called now."""
    if before == after:
        return
    names = [row.name for row in unit.session.query(OwnField.name).filter_by(kind=ExtraKind.MEMBER)]
    if not names:
        return
    for party in unit.session.query(Party).filter(Party.extra != {}):
        if changed := {name: after for name in names if party.extra.get(name) == before}:
            party.extra = party.extra | changed


def turn_party(unit: WriteUnit, party: Party) -> None:
    """Make a person of an organisation, or the other way. Raises ``InUse`` when contacts speak against it."""
    ties = unit.session.query(Contact).filter(or_(Contact.organisation_id == party.id, Contact.person_id == party.id))
    if ties.first() is not None:
        raise InUse(N_("“{name}” has contacts, or is one: remove them first."), name=party.name)
    if party.kind is PartyKind.PERSON:
        party.kind = PartyKind.ORGANISATION
        party.civility = party.first_name = party.last_name = ""
    else:
        party.kind = PartyKind.PERSON
        party.civility, party.first_name, party.last_name, behind = split_full_name(party.name)
        party.profession = party.profession or behind
    before = party.name
    call(party)
    follow_name(unit, before, party.name)
