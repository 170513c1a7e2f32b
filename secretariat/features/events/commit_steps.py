"""Declare what follows an action for events and their places."""

from __future__ import annotations

from collections.abc import Iterable

from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.events import FEATURE
from secretariat.features.events.models import Event, Registration
from secretariat.features.ledger.models import Split, Transaction
from secretariat.features.members.models import Contact, MembershipState
from secretariat.hookspecs.database import effect, notice


@effect(FEATURE, follows=(Registration, Event, Transaction, Split), after=("members.keep_former_choices",))
def update_tickets(unit: WriteUnit) -> None:
    from secretariat.features.events import ticket_following

    ticket_following.update_tickets(unit)


@effect(FEATURE, follows=(Transaction, Split), after=("dues.record_rises",))
def reprice_places(unit: WriteUnit) -> None:
    from secretariat.features.events import ticket_following

    ticket_following.reprice_places(unit)


@notice(FEATURE, follows=(Event, Transaction, MembershipState, Contact))
def report_events(unit: WriteUnit) -> Iterable[str]:
    from secretariat.features.events.action_notices import build_events_notices

    return build_events_notices(unit)
