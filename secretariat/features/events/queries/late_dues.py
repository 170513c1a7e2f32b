"""Find the places whose price depends on dues payments that an action entered or corrected."""

from __future__ import annotations

from collections.abc import Collection
from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.db.id_chunks import iter_id_filters
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.dues.models import Due
from secretariat.features.dues.queries.household_dues import load_covered_members
from secretariat.features.events.models import Event, Registration
from secretariat.features.events.rules.events import EventState, get_registration_day
from secretariat.features.ledger.models import Split, Transaction


def find_places_taken_since_payments(unit: WriteUnit) -> list[Registration]:
    """Return the places that members took on or after the date of the dues payments that an action changed.

    Only events at which guests pay more than members count.
    """
    session = unit.session
    days = []
    due_ids = unit.list_changed_ids(Due)  # with those that a corrected payment no longer pays
    for is_changed in iter_id_filters(Transaction.id, unit.list_changed_ids(Transaction)):
        query = select(Transaction.paid_on, Split.receivable_id).outerjoin(
            Split, Split.transaction_id == Transaction.id
        )
        for paid_on, receivable_id in session.execute(query.where(is_changed)):
            days.append(paid_on)
            if receivable_id is not None:
                due_ids.add(receivable_id)

    for before, _after in unit.find_changed_rows(Transaction, "paid_on").values():
        if before:
            days.append(date.fromisoformat(before["paid_on"]))
    if not days:
        return []

    since = min(days)
    member_ids = _load_member_ids(session, due_ids)
    places = {}
    for column in (Registration.organisation_id, Registration.person_id):
        for is_theirs in iter_id_filters(column, member_ids):
            of_members = select(Registration, Event).join(Event, Event.id == Registration.event_id).where(is_theirs)
            of_members = of_members.where(Event.member_price < Event.guest_price, Event.state != EventState.CANCELLED)
            # An undo rewrites rows behind the ORM.
            for place, event in session.execute(of_members.execution_options(populate_existing=True)):
                if get_registration_day(place.registered_at, event.first_day, event.time_zone) >= since:
                    places[place.id] = place
    return [places[id_] for id_ in sorted(places)]


def _load_member_ids(session: Session, receivable_ids: Collection[int]) -> set[int]:
    """Load the ids of the members whom the dues among some receivables cover."""
    member_ids = set[int]()
    for is_listed in iter_id_filters(Due.id, receivable_ids):
        member_ids.update(session.scalars(select(Due.party_id).where(is_listed)))
        for members in load_covered_members(session, is_listed).values():
            member_ids.update(member.party_id for member in members)
    return member_ids
