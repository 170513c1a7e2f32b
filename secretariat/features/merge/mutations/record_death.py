"""Record a contact's death: stop addressing the person, and leave the history unchanged."""

from __future__ import annotations

from datetime import date

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_short_date
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.committees.models import Mandate
from secretariat.features.events.models import Event, Registration
from secretariat.features.events.rules import RegistrationState
from secretariat.features.events.service.registration_and_check_in import promote_waiting
from secretariat.features.mail.stale_mail import DEATH_RECORDED
from secretariat.features.members.models import Consent, Contact
from secretariat.features.members.mutations.edit_member import end_contact
from secretariat.features.members.mutations.membership_states import change_membership_state
from secretariat.features.members.rules import State
from secretariat.features.merge.commands import RecordDeath
from secretariat.features.merge.mutations.change_employer import (
    add_departure_task,
    refer_seats_to_board,
    replace_representative,
)
from secretariat.features.merge.queries.death_impact import (
    find_personal_membership,
    load_death_impact,
    load_person_contacts,
)
from secretariat.features.merge.queries.employer_change_impact import iter_upcoming_registrations, load_departure_impact
from secretariat.features.merge.rules import ContactChangeError
from secretariat.features.tasks.task_mutations import flag_tasks_of_deceased


def record_death(unit: WriteUnit, command: RecordDeath, today: date) -> None:
    """End a deceased person's contacts, registrations, mandates, consents and membership.

    Raises ``ValidationError`` for an impossible date, ``ContactChangeError`` if the contact has already left, and a
    ``UserError`` for a stale record or a wrong membership state.
    """
    session, contact, day = unit.session, unit.load(Contact, command.contact_id, command.version), command.died_on
    impact, person_id = load_death_impact(session, contact.id, day, today), contact.person_id
    if contact.until is not None and contact.until < today:
        raise ContactChangeError(
            N_("{person} left on {date} already."), person=impact.name, date=format_short_date(contact.until)
        )
    if day > today:
        message = N_("{date} is still to come: check the day of the death.")
        raise ValidationError({"died_on": UserError(message, date=format_short_date(day))})
    if contact.since is not None and day < contact.since <= today:
        message = N_("{person} is known there since {date} only: choose a later day.")
        raise ValidationError(
            {"died_on": UserError(message, person=impact.name, date=format_short_date(contact.since))}
        )
    unit.label(DEATH_RECORDED, person=impact.name)
    flag_tasks_of_deceased(unit, person_id)
    for post in load_person_contacts(session, person_id, day):
        post_impact = impact if post is contact else load_departure_impact(session, post.id, day, today)
        successor_id = command.successor_id if post is contact else None
        end_contact(unit, post, day)
        if post_impact.is_representative:
            replace_representative(unit, post_impact, successor_id, day, today)
    for registration, title, _paid in list(
        iter_upcoming_registrations(session, today, Registration.person_id == person_id)
    ):
        event = session.get_one(Event, registration.event_id, with_for_update=True)
        registration.state, registration.arrived_at = RegistrationState.CANCELLED, None
        for promoted in promote_waiting(unit, event):
            add_departure_task(
                unit, impact, today, _("Tell {person} that a place is free: {event}", person=promoted.name, event=title)
            )
    for mandate in (unit.get(Mandate, affiliation.id) for affiliation in (*impact.clubs, *impact.seats)):
        mandate.ended_on, mandate.end_reason = max(day, mandate.starts_on), _("Death")
    if impact.seats:
        refer_seats_to_board(
            unit, impact, _("Vacant seat after the death of {person}", person=impact.name), today, today
        )
    for consent in session.query(Consent).filter_by(party_id=person_id, withdrawn_on=None).all():
        consent.withdrawn_on = max(day, consent.given_on)
    if (membership := find_personal_membership(session, person_id)) is not None:
        change_membership_state(unit, membership, State.DECEASED, day, "", "", today=today)
