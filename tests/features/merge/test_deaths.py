"""Test recording the death of a contact, which ends his roles, registrations and mandates in one step."""

from __future__ import annotations

from dataclasses import replace
from datetime import date, time, timedelta
from typing import Any

import pytest

from secretariat.application import Application
from secretariat.core.errors import ValidationError
from secretariat.features.events.commands.events import CreateEvent, RegisterParticipant
from secretariat.features.events.queries.tickets import load_registrations_to_refund
from secretariat.features.events.rules.events import RegistrationState
from secretariat.features.members.commands import AddConsent, AddMember, ChangeState
from secretariat.features.members.models import Consent
from secretariat.features.members.rules.members import ContactRoleKind, PartyKind, State
from secretariat.features.merge.commands import BecomeContact, RecordDeath
from secretariat.features.merge.rules import ContactChangeError
from secretariat.features.tasks.commands import SaveTask
from tests.helpers.services.employer_change import Marc, mandates, marc, move, tasks
from tests.helpers.tables import assert_undoable

pytestmark = pytest.mark.both_databases


def record_death(app: Application, sample: Marc, **changes: Any) -> None:
    values = {"died_on": app.today, "successor_id": sample.alternate} | changes
    app.merge.record_death(RecordDeath(contact_id=sample.contact, **values))


def load_roles_by_contact(
    app: Application, firm: int, on: date | None = None
) -> dict[str, tuple[ContactRoleKind, ...]]:
    return {
        contact.name: contact.roles
        for contact in app.members.member(firm).contacts
        if contact.is_present(on or app.today)
    }


def test_a_death_ends_what_the_preview_listed_in_one_step_and_the_firm_stays_a_member(app: Application) -> None:
    sample = marc(app)
    firm = sample.members["Abeille"]
    app.members.add_consent(AddConsent(party_id=sample.person, purpose="newsletter", given_on=date(2026, 1, 5)))
    preview = app.merge.preview_death(sample.contact)
    assert preview.is_representative
    assert len(preview.registrations) == 3
    assert len(preview.clubs) == 1
    assert len(preview.seats) == 1

    assert_undoable(app, lambda: record_death(app, sample))
    assert app.history(limit=1)[0].label == "Décès de Marc Fontanel enregistré"

    # His alternate takes over, and the firm stays a member.
    assert "Marc Fontanel" not in load_roles_by_contact(app, firm)
    assert ContactRoleKind.REPRESENTATIVE in load_roles_by_contact(app, firm)["Lucas Perrin"]
    assert app.members.member(firm).membership.state is State.ACTIVE

    # His registrations, mandates and consent end.
    states = {registration.state for id_ in sample.events for registration in app.events.detail(id_).registrations}
    assert states == {RegistrationState.CANCELLED}
    assert mandates(app) == [(firm, app.today)] * 2
    assert "Poste vacant après le décès de Marc Fontanel" in [
        item.title for item in app.meetings.detail(sample.board).agenda
    ]
    assert [registration.name for registration in app.store.query(load_registrations_to_refund, app.clock.now())] == [
        "Marc Fontanel"
    ]
    assert tasks(app) == []
    with app.store.read() as unit:
        assert [consent.withdrawn_on for consent in unit.session.query(Consent).filter_by(party_id=sample.person)] == [
            app.today
        ]


def test_the_place_of_a_deceased_participant_goes_to_the_waiting_list_with_a_task(app: Application) -> None:
    sample = marc(app)
    day = date(2027, 9, 9)
    hours = {"starts_on": day, "starts": time(9), "ends_on": day, "ends": time(12)}
    event = app.events.create_event(CreateEvent(title="Atelier", capacity=1, **hours))
    for participant in ({"person_id": sample.person}, {"name": "Anne Petit"}):
        app.events.register(RegisterParticipant(event_id=event, **participant))

    record_death(app, sample)
    states = {registration.name: registration.state for registration in app.events.detail(event).registrations}
    assert states["Anne Petit"] is RegistrationState.REGISTERED
    assert any("Anne Petit" in task for task in tasks(app))


def test_a_deceased_contact_leaves_every_firm_including_a_future_employer(app: Application) -> None:
    sample = marc(app)
    app.merge.become_contact(
        BecomeContact(person_id=sample.person, organisation_id=sample.members["Bocage"], since=date(2025, 1, 1))
    )
    move(app, sample)
    assert len(app.merge.preview_death(sample.contact).others) == 2
    assert_undoable(app, lambda: record_death(app, sample))
    for name in ("Abeille", "Bocage", "Brume"):
        firm = sample.members[name]
        assert "Marc Fontanel" not in load_roles_by_contact(app, firm)
        assert "Marc Fontanel" not in load_roles_by_contact(app, firm, date(2027, 7, 1))


def test_the_death_of_a_contact_also_ends_his_own_membership(app: Application) -> None:
    sample = marc(app)
    category = app.members.categories()[0].id
    person = app.members.add_member(AddMember(kind=PartyKind.PERSON, last_name="Vieux", category_id=category))
    firm = sample.members["Brume"]
    app.merge.become_contact(BecomeContact(person_id=person, organisation_id=firm, since=date(2025, 1, 1)))
    record_death(app, replace(sample, contact=app.members.member(firm).contacts[-1].id), successor_id=None)
    assert app.members.member(person).membership.state is State.DECEASED


@pytest.mark.parametrize("days", [1, -4000], ids=["to come", "before he was known"])
def test_a_date_of_death_in_the_future_or_too_early_is_refused(app: Application, days: int) -> None:
    with pytest.raises(ValidationError) as refused:
        record_death(app, marc(app), died_on=app.today + timedelta(days=days))
    assert [*refused.value.errors] == ["died_on"]


def test_a_death_is_recorded_once(app: Application) -> None:
    sample = marc(app)
    record_death(app, sample)
    with pytest.raises(ContactChangeError):
        record_death(app, sample, died_on=app.today - timedelta(days=3))


@pytest.mark.parametrize("is_contact", [True, False])
def test_tasks_about_a_deceased_person_are_marked_for_review(app: Application, is_contact: bool) -> None:
    sample = marc(app)
    category = app.members.categories()[0].id
    person = app.members.add_member(AddMember(kind=PartyKind.PERSON, last_name="Vieux", category_id=category))
    firm = sample.members["Brume"]
    other = sample.members["Bocage"]
    for party_id, text in ((person, "Rendre 45 €"), (firm, "Rappeler M. Vieux"), (firm, "Devis"), (other, "Vieux")):
        app.tasks.save_task(SaveTask(party_id=party_id, text=text))
    app.merge.become_contact(BecomeContact(person_id=person, organisation_id=firm, since=date(2025, 1, 1)))

    if is_contact:
        sample = replace(sample, contact=app.members.member(firm).contacts[-1].id)
        assert_undoable(app, lambda: record_death(app, sample, successor_id=None))
    else:
        dead = ChangeState(party_id=person, state=State.DECEASED, since=app.today)
        assert_undoable(app, lambda: app.members.change_state(dead))

    prefix = "À revoir après le décès\xa0: "
    assert {*tasks(app)} >= {f"{prefix}Rendre 45 €", f"{prefix}Rappeler M. Vieux", "Devis", "Vieux"}
