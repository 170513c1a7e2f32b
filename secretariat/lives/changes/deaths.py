"""A contact has died: nothing is addressed to that person any more, and the past stays as it is."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from datetime import date

from secretariat.base.errors import Invalid, Refusal
from secretariat.base.formats import short_date
from secretariat.base.i18n import N_, _
from secretariat.bodies.records import Mandate
from secretariat.events.records import Event, Registration
from secretariat.events.rows import Promoted
from secretariat.events.rules import RegistrationState
from secretariat.lives.changes.moving import AddItem, hand_over, remind, tell_board
from secretariat.lives.commands import RecordDeath
from secretariat.lives.reads.deaths import bereavement, own_membership, posts
from secretariat.lives.reads.deceased import DEATH_RECORDED
from secretariat.lives.reads.departures import departure, places
from secretariat.lives.rules import CannotMove
from secretariat.members.changes.editing import end_contact
from secretariat.members.changes.states import move_state
from secretariat.members.records import Consent, Contact
from secretariat.members.rules import State
from secretariat.notes.changes import mark_tasks_of_dead
from secretariat.store.units import WriteUnit

GivePlaces = Callable[[WriteUnit, Event], Sequence[Promoted]]


def record_death(unit: WriteUnit, command: RecordDeath, today: date, add_item: AddItem, give: GivePlaces) -> None:
    """Raises ``Invalid``, ``CannotMove``, ``WrongState``, ``StaleRecord``."""
    session, contact, day = unit.session, unit.load(Contact, command.contact_id, command.version), command.died_on
    had, person_id = bereavement(session, contact.id, day, today), contact.person_id
    if contact.until is not None and contact.until < today:
        raise CannotMove(N_("{person} left on {date} already."), person=had.name, date=short_date(contact.until))
    if day > today:
        said = N_("{date} is still to come: check the day of the death.")
        raise Invalid({"died_on": Refusal(said, date=short_date(day))})
    if contact.since is not None and day < contact.since <= today:
        said = N_("{person} is known there since {date} only: choose a later day.")
        raise Invalid({"died_on": Refusal(said, person=had.name, date=short_date(contact.since))})
    unit.label(DEATH_RECORDED, person=had.name)
    mark_tasks_of_dead(unit, person_id)
    for post in posts(session, person_id, day):
        there = had if post is contact else departure(session, post.id, day, today)
        successor_id = command.successor_id if post is contact else None
        end_contact(unit, post, day)
        if there.is_representative:
            hand_over(unit, there, successor_id, day, today)
    for place, title, _paid in list(places(session, today, Registration.person_id == person_id)):
        event = session.get_one(Event, place.event_id, with_for_update=True)
        place.state, place.arrived_at = RegistrationState.CANCELLED, None
        for each in give(unit, event):
            remind(unit, had, today, _("Tell {person} that a place is free: {event}", person=each.name, event=title))
    for mandate in (unit.get(Mandate, each.id) for each in (*had.clubs, *had.seats)):
        mandate.ended_on, mandate.end_reason = max(day, mandate.starts_on), _("Death")
    if had.seats:
        tell_board(unit, had, _("Vacant seat after the death of {person}", person=had.name), today, today, add_item)
    for consent in session.query(Consent).filter_by(party_id=person_id, withdrawn_on=None).all():
        consent.withdrawn_on = max(day, consent.given_on)
    if (membership := own_membership(session, person_id)) is not None:
        move_state(unit, membership, State.DECEASED, day, "", "", today=today)
