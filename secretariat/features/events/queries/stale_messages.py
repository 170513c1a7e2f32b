"""Tell whether an event or a place has changed since a message about it was written."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from typing import Any

from sqlalchemy import ColumnElement
from sqlalchemy.orm import Session

from secretariat.db.change_journal import load_journal_history
from secretariat.features.events.models import Event, Registration
from secretariat.features.events.rules.events import (
    CALLED_OFF_STATES,
    EventState,
    RegistrationState,
    get_place_standing,
)
from secretariat.features.mail.models import Message
from secretariat.features.mail.queries.pending_messages import PendingMessage, load_changes_since_mailing
from secretariat.features.mail.rules.recipient_ids import NO_PARTY_ID


def had_other_standing(former: Mapping[str, Any], state: RegistrationState) -> bool:
    """Return whether a place had another standing before its changes, whose ``former`` values are given."""
    former_state = former.get("state", state) or RegistrationState.CANCELLED  # None: it did not exist yet
    return get_place_standing(RegistrationState(former_state)) is not get_place_standing(state)


def find_last_change_time(
    session: Session, event_id: int, states: frozenset[EventState] = frozenset()
) -> datetime | None:
    """Return when an event's time or venue last changed, or it entered or left one of ``states``."""
    announced = Event.list_announced_columns()
    for row in load_journal_history(session, table=Event.__tablename__, row_id=event_id):
        if row.kind == "undo" or row.is_undone:
            continue
        has_moved = not row.changed.keys().isdisjoint(announced)
        if has_moved or not states.isdisjoint(row.changed.get("state", ())):
            return row.at
    return None


def is_event_message_stale(message: PendingMessage) -> bool:
    """Return whether the event was moved, cancelled or postponed after the mailing was created."""
    if message.mailing.about_id is None:
        return False
    moved = find_last_change_time(message.session, message.mailing.about_id, CALLED_OFF_STATES)
    return moved is not None and moved > message.mailing.created_at


def is_registration_cancelled(message: PendingMessage) -> bool:
    """Return whether a place that a queued message is about has been cancelled since."""
    changes = _load_place_changes(message)
    return any(state is RegistrationState.CANCELLED and "state" in former for former, state in changes)


def has_standing_changed(message: PendingMessage) -> bool:
    """Return whether somebody has got or lost a place since their message was queued."""
    return any(had_other_standing(former, state) for former, state in _load_place_changes(message))


def has_place_price_changed(message: PendingMessage) -> bool:
    """Return whether the price of a place has changed since its confirmation was queued."""
    return any("price" in former for former, _state in _load_place_changes(message))


def _load_place_changes(message: PendingMessage) -> list[tuple[dict[str, Any], RegistrationState]]:
    """Load the former values and the present state of the recipients' places that changed after the queuing."""
    session = message.session
    is_theirs: ColumnElement[bool] = Registration.person_id.in_(message.party_ids)
    if NO_PARTY_ID in message.party_ids:  # the message is for a guest
        is_guest = Registration.person_id.is_(None) & (Registration.email == message.address)
        if message.message_id and len(message.party_ids) == 1:  # the guests of one buyer share an address
            is_guest &= Registration.name == session.get_one(Message, message.message_id).name
        is_theirs |= is_guest

    condition = (Registration.event_id == message.mailing.about_id) & is_theirs
    changes = load_changes_since_mailing(session, message.mailing.id, Registration, condition)
    return [(former, session.get_one(Registration, id_).state) for id_, former in changes.items()]
