"""Save the persons, places and payments of a participant list, in bulk. A preview rehearses the same code."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any

from sqlalchemy import func, select

from secretariat.core.text_normalization import collapse_spaces
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.events.models import Event, Registration
from secretariat.features.events.rules.events import RegistrationState
from secretariat.features.events.rules.participant_import.plain_lines import ListedContact, PlainParticipantLines
from secretariat.features.events.rules.participant_import.plan_types import PlannedRegistration, RegistrationKey
from secretariat.features.events.rules.place_holders import build_holder_values
from secretariat.features.events.service.new_registrations import reopen_registration
from secretariat.features.events.ticket_ledger import TicketLedger
from secretariat.features.members.commands import NewContact
from secretariat.features.members.models import Contact, Party
from secretariat.features.members.mutations.find_or_create_persons import build_contact_values, build_person_values


def save_participants(
    unit: WriteUnit, event: Event, lines: PlainParticipantLines, today: date
) -> dict[RegistrationKey, int]:
    """Save the lines of a list, and return the ids of its registrations by key."""
    person_ids = _write_contacts(unit, lines.contacts, today)

    ids: dict[RegistrationKey, int] = {}
    new: dict[RegistrationKey, dict[str, Any]] = {}
    for registration in lines.places:
        key = registration.key
        values = _build_column_values(registration)
        if key in person_ids:
            values["person_id"] = person_ids[key]

        if registration.id is None:
            new[key] = values | {"event_id": event.id, "registered_at": unit.now}
        else:
            _update_registration(unit, unit.get(Registration, registration.id), values)
            ids[key] = registration.id

    # A new debt is dated from its first payment at once, so that it need not be redated.
    paid_days: dict[RegistrationKey, date] = {}
    for payment in lines.payments:
        if payment.sold_for:
            for key in (payment.place_key, *dict(payment.other_shares)):
                paid_days[key] = min(payment.paid_on, paid_days.get(key, date.max))

    inserted_ids = TicketLedger(unit).insert_registrations(list(new.values()), [paid_days.get(key) for key in new])
    ids.update(zip(new, inserted_ids, strict=True))
    if lines.payments:
        # Imported here, because every screen of events loads this module.
        from secretariat.features.events.service.ticket_orders import TicketListRecorder

        TicketListRecorder(unit, event.id, ids).record(lines.payments, lines.valid_references)
    return ids


def _update_registration(unit: WriteUnit, row: Registration, values: Mapping[str, Any]) -> None:
    if row.state is RegistrationState.CANCELLED and values["state"] is not RegistrationState.CANCELLED:
        reopen_registration(unit, row)
    if values["state"] is not RegistrationState.PRESENT:
        row.arrived_at = None
    for name, value in values.items():
        setattr(row, name, value)


def _build_column_values(registration: PlannedRegistration) -> dict[str, Any]:
    participant = registration.participant
    return {
        "person_id": participant.person_id,
        "organisation_id": participant.organisation_id,
        **build_holder_values(participant.name, participant.organisation_name, registration.email, registration.note),
        "state": registration.state,
        "price": registration.price,
        "price_source": registration.price_source,
        "channel": registration.channel,
        "ticket": collapse_spaces(registration.ticket),
        "ticket_type": collapse_spaces(registration.ticket_type),
        "options": dict(registration.options) or None,
        "listed_state": registration.listed_state,
        "listed_at": registration.listed_at,
    }


def _write_contacts(unit: WriteUnit, new: Sequence[ListedContact], today: date) -> dict[RegistrationKey, int]:
    """Create the new contacts, without a role; return their person ids by registration key."""
    if not new:
        return {}

    last_positions = select(Contact.organisation_id, func.max(Contact.position)).group_by(Contact.organisation_id)
    positions = dict(unit.session.execute(last_positions).all())

    person_ids = {}
    people = []
    contacts = []
    for person_id, line in zip(unit.allocate_ids(Party, len(new)), new, strict=True):
        firm_id = line.organisation_id
        contact = NewContact(first_name=line.first_name, last_name=line.last_name, email=line.email)
        positions[firm_id] = positions.get(firm_id, -1) + 1
        person_ids[line.place_key] = person_id
        people.append(build_person_values(person_id, contact))
        contacts.append(build_contact_values(firm_id, person_id, contact, positions[firm_id], today))

    unit.insert_rows(Party, people)
    unit.insert_rows(Contact, contacts)
    return person_ids
