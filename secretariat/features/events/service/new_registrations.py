"""Prepare a person's registration, with its price, and find the one that she may already have."""

from __future__ import annotations

from collections.abc import Iterator

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.core.name_comparison import is_same_name
from secretariat.core.text_normalization import name_key
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.events.commands.events import RegisterParticipant
from secretariat.features.events.models import Event, Registration
from secretariat.features.events.queries.participant_search import find_member_organisation_id
from secretariat.features.events.queries.registrations import (
    load_registration_rows,
)
from secretariat.features.events.queries.tickets import (
    load_event_prices,
    load_registration_price_category,
)
from secretariat.features.events.rows.events import (
    RegistrationRow,
)
from secretariat.features.events.rules.events import (
    RegistrationState,
)
from secretariat.features.events.rules.place_holders import build_holder_values
from secretariat.features.events.rules.tickets import ParticipantPriceCategory
from secretariat.features.members.models import Party


class AlreadyRegisteredError(UserError):
    """Raised when the person is already registered for the event."""


def build_registration(unit: WriteUnit, event: Event, command: RegisterParticipant) -> Registration:
    name = command.name.strip()
    email = command.email.strip()
    if command.person_id is not None:
        person = unit.get(Party, command.person_id)
        name = name or person.name
        email = email or person.email

    organisation_name = command.organisation_name.strip()
    if command.organisation_id is not None and not organisation_name:
        organisation_name = unit.get(Party, command.organisation_id).name

    row = Registration(
        event_id=event.id,
        person_id=command.person_id,
        organisation_id=command.organisation_id,
        registered_at=unit.now,
        state=RegistrationState.REGISTERED,
        **build_holder_values(name, organisation_name, email, command.note),
    )
    if command.organisation_id is None and command.person_id is None:
        # A stand is often taken under the member's own name.
        row.organisation_id = find_member_organisation_id(unit.session, row.organisation_name or row.name)

    row.price = load_event_prices(unit.session, event).get_base_price(load_participant_price_category(unit, event, row))
    return row


def load_participant_price_category(unit: WriteUnit, event: Event, row: Registration) -> ParticipantPriceCategory:
    return load_registration_price_category(unit.session, row, event, load_event_prices(unit.session, event))


def prepare_registration(unit: WriteUnit, event: Event, command: RegisterParticipant) -> Registration:
    """Return a new registration, or the person's cancelled one, brought up to date, if it still holds a payment.

    Raises ``AlreadyRegisteredError`` if the person has an active registration.
    """
    row = build_registration(unit, event, command)
    duplicates = list(_iter_same_person(unit, event, row))
    if any(duplicate.state is not RegistrationState.CANCELLED for duplicate in duplicates):
        raise AlreadyRegisteredError(
            N_("{name} is already on the list of “{title}”."), name=row.name, title=event.title
        )

    former = next((unit.get(Registration, duplicate.id) for duplicate in duplicates if duplicate.paid), None)
    if former is None:
        return row

    reopen_registration(unit, former)
    former.person_id = row.person_id or former.person_id
    former.organisation_id = row.organisation_id or former.organisation_id
    former.organisation_name = row.organisation_name or former.organisation_name
    former.email = row.email or former.email
    former.note = row.note or former.note
    return former


def reopen_registration(unit: WriteUnit, row: Registration) -> None:
    """Make a cancelled registration that comes back count as registered now."""
    row.registered_at = unit.now
    row.is_walk_in = False


def find_duplicate_registration(unit: WriteUnit, event: Event, row: Registration) -> RegistrationRow | None:
    """Return another active registration of the same person for the event, or None."""
    for duplicate in _iter_same_person(unit, event, row):
        if duplicate.state is not RegistrationState.CANCELLED:
            return duplicate
    return None


def _iter_same_person(unit: WriteUnit, event: Event, row: Registration) -> Iterator[RegistrationRow]:
    """Yield the other registrations of the same person, or of the same name and organisation."""
    for other in load_registration_rows(unit.session, event.id):
        if other.id == row.id:
            continue
        if row.person_id is not None and other.person_id is not None:
            is_same = other.person_id == row.person_id
        else:
            organisations = {name_key(row.organisation_name), name_key(other.organisation_name)}
            is_same = is_same_name(other.name, row.name) and (len(organisations) == 1 or "" in organisations)
        if is_same:
            yield other
