"""Find the members and contacts who leave in a unit of work, for the commit steps of other features."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date

from sqlalchemy import select

from secretariat.core.structs import Struct
from secretariat.db.id_chunks import iter_id_filters
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.members.models import Contact, Membership, MembershipState
from secretariat.features.members.rules.members import ENDED, State


class MemberDepartures(Struct, frozen=True, kw_only=True):
    """Hold the members and contacts who leave from a date on. Contacts are ``(person id, organisation id)``."""

    on: date
    members: frozenset[int]
    contacts: frozenset[tuple[int, int]]
    days: Mapping[tuple[int, int | None], date]  # of each contact, and of each member as (party id, None)

    def find_day(self, person_id: int, organisation_id: int | None) -> date | None:
        """Return the first day on which a person, her job at an organisation or that organisation leaves, if any."""
        keys = ((person_id, None), (person_id, organisation_id), (organisation_id or person_id, None))
        return min((self.days[key] for key in keys if key in self.days), default=None)


def find_departures(unit: WriteUnit, *extra_states: State) -> MemberDepartures | None:
    """Return the members and contacts that this unit of work ends, now or later, or None if there are none.

    ``extra_states`` are further states that count as leaving.
    """
    state_ids = [
        id_
        for id_, (_before, after) in unit.find_changed_rows(MembershipState, "state").items()
        if after["state"] in ENDED.union(extra_states)
    ]
    query = select(MembershipState.since, Membership.party_id).join_from(MembershipState, Membership)
    states = [
        state
        for condition in iter_id_filters(MembershipState.id, state_ids)
        for state in unit.session.execute(query.where(condition))
    ]
    changed_contacts = unit.find_changed_rows(Contact, "until")
    ended_contacts = [unit.get(Contact, id_) for id_, (_before, after) in changed_contacts.items() if after["until"]]

    days: dict[tuple[int, int | None], date] = {(state.party_id, None): state.since for state in states}
    days.update({(row.person_id, row.organisation_id): row.until for row in ended_contacts if row.until is not None})
    if not days:
        return None

    return MemberDepartures(
        on=min(days.values()),
        days=days,
        members=frozenset(state.party_id for state in states),
        contacts=frozenset((contact.person_id, contact.organisation_id) for contact in ended_contacts),
    )
