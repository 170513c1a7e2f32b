"""A contact has died: nothing is addressed to him any more, and what he held is settled in one step."""

from __future__ import annotations

from dataclasses import replace
from datetime import date, time, timedelta
from typing import Any

import pytest

from secretariat.application import Application
from secretariat.core.errors import ValidationError
from secretariat.features.events.commands.events import CreateEvent, RegisterParticipant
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


def dies(app: Application, he: Marc, **changes: Any) -> None:
    values = {"died_on": app.today, "successor_id": he.alternate} | changes
    app.merge.record_death(RecordDeath(contact_id=he.contact, **values))


def present(app: Application, firm: int, on: date | None = None) -> dict[str, tuple[ContactRoleKind, ...]]:
    return {
        contact.name: contact.roles
        for contact in app.members.member(firm).contacts
        if contact.is_present(on or app.today)
    }


def test_what_was_listed_is_settled_in_one_step_and_the_firm_stays_a_member(app: Application) -> None:
    he = marc(app)
    firm = he.members["Abeille"]
    app.members.add_consent(AddConsent(party_id=he.person, purpose="newsletter", given_on=date(2026, 1, 5)))
    had = app.merge.preview_death(he.contact)
    assert (had.is_representative, len(had.registrations), len(had.clubs), len(had.seats)) == (True, 3, 1, 1)
    assert_undoable(app, lambda: dies(app, he))
    assert app.history(limit=1)[0].label == "Décès de Marc Fontanel enregistré"
    assert "Marc Fontanel" not in present(app, firm)
    assert ContactRoleKind.REPRESENTATIVE in present(app, firm)["Lucas Perrin"]
    assert app.members.member(firm).membership.state is State.ACTIVE
    assert {registration.state for id_ in he.events for registration in app.events.detail(id_).registrations} <= {
        RegistrationState.CANCELLED
    }
    assert mandates(app) == [(firm, app.today)] * 2
    assert "Poste vacant après le décès de Marc Fontanel" in [e.title for e in app.meetings.detail(he.board).agenda]
    assert ([registration.name for registration in app.events.refunds_due()], tasks(app)) == (["Marc Fontanel"], [])
    with app.store.read() as unit:
        assert [consent.withdrawn_on for consent in unit.session.query(Consent).filter_by(party_id=he.person)] == [
            app.today
        ]


def test_his_place_goes_to_who_waits_who_is_to_be_told(app: Application) -> None:
    he = marc(app)
    day = date(2027, 9, 9)
    hours = {"starts_on": day, "starts": time(9), "ends_on": day, "ends": time(12)}
    event = app.events.create_event(CreateEvent(title="Atelier", capacity=1, **hours))
    for who in ({"person_id": he.person}, {"name": "Anne Petit"}):
        app.events.register(RegisterParticipant(event_id=event, **who))
    dies(app, he)
    states = {registration.name: registration.state for registration in app.events.detail(event).registrations}
    assert states["Anne Petit"] is RegistrationState.REGISTERED
    assert any("Anne Petit" in task for task in tasks(app))


def test_he_leaves_every_firm_also_one_that_he_was_to_join(app: Application) -> None:
    he = marc(app)
    app.merge.become_contact(
        BecomeContact(person_id=he.person, organisation_id=he.members["Bocage"], since=date(2025, 1, 1))
    )
    move(app, he)
    assert len(app.merge.preview_death(he.contact).others) == 2
    assert_undoable(app, lambda: dies(app, he))
    for name in ("Abeille", "Bocage", "Brume"):
        assert "Marc Fontanel" not in present(app, he.members[name], date(2027, 7, 1)) | present(app, he.members[name])


def test_who_was_a_member_in_person_too_is_one_no_more(app: Application) -> None:
    he = marc(app)
    category = app.members.categories()[0].id
    person = app.members.add_member(AddMember(kind=PartyKind.PERSON, last_name="Vieux", category_id=category))
    firm = he.members["Brume"]
    app.merge.become_contact(BecomeContact(person_id=person, organisation_id=firm, since=date(2025, 1, 1)))
    dies(app, replace(he, contact=app.members.member(firm).contacts[-1].id), successor_id=None)
    assert app.members.member(person).membership.state is State.DECEASED


@pytest.mark.parametrize("days", [1, -4000], ids=["to come", "before he was known"])
def test_a_day_that_cannot_be_is_refused_at_its_field(app: Application, days: int) -> None:
    with pytest.raises(ValidationError) as refused:
        dies(app, marc(app), died_on=app.today + timedelta(days=days))
    assert [*refused.value.errors] == ["died_on"]


def test_a_death_is_recorded_once(app: Application) -> None:
    he = marc(app)
    dies(app, he)
    with pytest.raises(ContactChangeError):
        dies(app, he, died_on=app.today - timedelta(days=3))


@pytest.mark.parametrize("is_contact", [True, False])
def test_no_task_sends_anybody_to_the_dead_unawares(app: Application, is_contact: bool) -> None:
    he = marc(app)
    category = app.members.categories()[0].id
    person = app.members.add_member(AddMember(kind=PartyKind.PERSON, last_name="Vieux", category_id=category))
    firm = he.members["Brume"]
    other = he.members["Bocage"]
    for party_id, text in ((person, "Rendre 45 €"), (firm, "Rappeler M. Vieux"), (firm, "Devis"), (other, "Vieux")):
        app.notes.save_task(SaveTask(party_id=party_id, text=text))
    app.merge.become_contact(BecomeContact(person_id=person, organisation_id=firm, since=date(2025, 1, 1)))
    if is_contact:
        he = replace(he, contact=app.members.member(firm).contacts[-1].id)
        assert_undoable(app, lambda: dies(app, he, successor_id=None))
    else:
        dead = ChangeState(party_id=person, state=State.DECEASED, since=app.today)
        assert_undoable(app, lambda: app.members.change_state(dead))
    prefix = "À revoir après le décès\xa0: "
    assert {*tasks(app)} >= {f"{prefix}Rendre 45 €", f"{prefix}Rappeler M. Vieux", "Devis", "Vieux"}
