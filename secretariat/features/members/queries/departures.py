"""Find the members and contacts who leave in a unit of work, for the commit steps of other features."""

from __future__ import annotations

from datetime import date

from secretariat.core.structs import Struct
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.members.models import Contact, Membership, MembershipState
from secretariat.features.members.rules.members import ENDED, State


class MemberDepartures(Struct, frozen=True, kw_only=True):
    """Hold the members and contacts who leave from a date on. Contacts are ``(person id, organisation id)``."""

    on: date
    members: frozenset[int]
    contacts: frozenset[tuple[int, int]]


def find_departures(unit: WriteUnit, *extra_states: State) -> MemberDepartures | None:
    """Return the members and contacts that this unit of work ends, now or later, or None if there are none.

    ``extra_states`` are further states that count as leaving.
    """
    states = [
        unit.get(MembershipState, id_)
        for id_, (_before, after) in unit.find_changed_rows(MembershipState, "state").items()
        if after["state"] in ENDED.union(extra_states)
    ]
    changed_contacts = unit.find_changed_rows(Contact, "until")
    ended_contacts = [unit.get(Contact, id_) for id_, (_before, after) in changed_contacts.items() if after["until"]]

    dates = [state.since for state in states]
    dates += [contact.until for contact in ended_contacts if contact.until is not None]
    if not dates:
        return None

    return MemberDepartures(
        on=min(dates),
        members=frozenset(unit.get(Membership, state.membership_id).party_id for state in states),
        contacts=frozenset((contact.person_id, contact.organisation_id) for contact in ended_contacts),
    )
