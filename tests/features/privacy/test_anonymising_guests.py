"""Test erasing guests and contacts whose name or address also appears in the rows of other people."""

from __future__ import annotations

from dataclasses import replace
from datetime import date

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.charters.models import Charter, CharterSignature
from secretariat.features.events.commands.tickets import EditRegistration, ImportParticipants
from secretariat.features.members.commands import AddContact, NewContact
from secretariat.features.press.models import PressContact
from secretariat.features.privacy.queries.reminders import load_privacy_reminders
from secretariat.features.tasks.commands import AddNote, SaveTask
from tests.helpers.services import dues_sample
from tests.helpers.services.accounting_sample import set_clock_date
from tests.helpers.services.privacy_sample import CONTACT, GUEST, find_person, find_values_in_tables
from tests.helpers.services.tickets_sample import (
    HELLOASSO,
    build_list_import,
    prepare_workshop,
    registrations_by_name,
    ticket,
)

GUEST_VALUES = ("Ombeline", "Dratzkow", "od@ailleurs")
ADDRESS = "od@ailleurs.example"
AFTERWARDS = date(2027, 7, 1)


def test_erasing_a_guest_removes_her_name_from_the_registrations_of_her_companions(
    app: Application, clock: FixedClock
) -> None:
    """Cover an unnamed companion, one who is named later, and one from an import that was undone."""
    event_id = prepare_workshop(app)
    app.tickets.import_participants(ImportParticipants(event_id=event_id, text=f"{GUEST} + 3"))
    app.undo()
    app.tickets.import_participants(ImportParticipants(event_id=event_id, text=f"{GUEST} + 2"))

    second = next(
        row for name, row in registrations_by_name(app, event_id).items() if name.startswith("Accompagnant 2")
    )
    named = EditRegistration(registration_id=second.id, version=second.version, name="Pim Zwolle")
    app.tickets.edit_registration(named)

    set_clock_date(clock, AFTERWARDS)
    counts = app.events.detail(event_id).row.counts
    assert [person.name for person in app.privacy.people() if "Dratzkow" in person.name] == [GUEST]

    app.anonymise([find_person(app, GUEST).id])

    assert not find_values_in_tables(app, GUEST_VALUES)
    assert app.events.detail(event_id).row.counts == counts
    assert "Pim Zwolle" in registrations_by_name(app, event_id)


@pytest.mark.parametrize(
    ("address", "step"), [(ADDRESS, 1), ("dratzkow@ailleurs.example", -1)], ids=["payer first", "payer last"]
)
def test_the_email_of_an_order_is_erased_with_its_payer_and_not_with_a_companion(
    app: Application, clock: FixedClock, address: str, step: int
) -> None:
    event_id = prepare_workshop(app)
    names = (GUEST, "Pim Zwolle", "Luc Roy")[::step]
    order = (ticket(1, name, address, payer=GUEST, number=number) for number, name in enumerate(names, 1))
    app.tickets.import_participants(build_list_import(event_id, HELLOASSO, *order))
    set_clock_date(clock, AFTERWARDS)

    app.anonymise([find_person(app, "Luc Roy").id])
    assert registrations_by_name(app, event_id)[GUEST].email == address

    app.anonymise([find_person(app, GUEST).id])
    assert not find_values_in_tables(app, GUEST_VALUES)
    assert registrations_by_name(app, event_id)["Pim Zwolle"].paid == 45


def test_a_first_or_last_name_alone_is_erased_from_the_notes_of_the_firm_unless_a_colleague_shares_it(
    app: Application,
) -> None:
    firms = dues_sample.prepare(app)
    firm = firms["Brume"]
    other = firms["Caillou"]
    new_contact = NewContact(first_name="Aurèle", last_name="Vasseneix")
    contact = app.members.add_contact(AddContact(organisation_id=firm, contact=new_contact))
    app.members.add_contact(AddContact(organisation_id=firm, contact=replace(new_contact, last_name="Roy")))

    app.tasks.add_note(AddNote(party_id=firm, text="Vasseneix est en arrêt, voir Aurèle"))
    app.tasks.remove_note(app.tasks.add_note(AddNote(party_id=firm, text="VASSENEIX revient")))
    app.tasks.remove_task(app.tasks.save_task(SaveTask(party_id=firm, text="Relancer Vasseneix")))
    app.tasks.add_note(AddNote(party_id=other, text="Livrer à Aurèle-sur-Loire"))

    app.members.remove_contact(contact)
    (placeholder,) = app.anonymise([find_person(app, CONTACT).id]).names
    assert not find_values_in_tables(app, ("Vasseneix",))
    assert [note.text for note in app.tasks.notes_of(firm)] == [f"{placeholder} est en arrêt, voir Aurèle"]
    assert app.tasks.notes_of(other)[0].text == "Livrer à Aurèle-sur-Loire"


@pytest.mark.parametrize("kind", [PressContact, CharterSignature])
def test_the_yearly_reminder_counts_people_without_a_record(app: Application, kind: type) -> None:
    long_ago = date(2015, 1, 5)
    app.association.create_association(CreateAssociation(name="Réseau Ouest"))
    with app.store.write("An outsider") as unit:
        if kind is PressContact:
            unit.add(PressContact(name="Pim Zwolle", medium="Le Courrier", heard_on=long_ago))
        else:
            charter = unit.add(Charter(title="Charte"))
            unit.add(CharterSignature(charter_id=charter.id, name="Pim Zwolle", is_person=True, signed_on=long_ago))
    assert app.store.query(load_privacy_reminders, app.today).lapsed_count == len(app.privacy.expired_people()) == 1
