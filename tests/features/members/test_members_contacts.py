"""Test the contacts of an organisation, their roles and their dates."""

from __future__ import annotations

from datetime import date

import pytest

from secretariat.application import Application
from secretariat.core.errors import StaleRecordError, ValidationError
from secretariat.features.members.commands import AddContact, AddMember, EditContact, NewContact, SaveCategory
from secretariat.features.members.models import ContactRole
from secretariat.features.members.rules.errors import TwoRepresentativesError
from secretariat.features.members.rules.members import ContactRoleKind
from tests.helpers.tables import assert_undoable
from tests.helpers.workstations import other_workstation

pytestmark = pytest.mark.both_databases

TODAY = date(2027, 6, 1)


@pytest.fixture
def firm_id(app: Application) -> int:
    category = app.members.save_category(SaveCategory(name="Entreprises"))
    julien = NewContact(
        first_name="Julien", last_name="Marchand", email="jm@cobalt.fr", roles=(ContactRoleKind.REPRESENTATIVE,)
    )
    return app.members.add_member(
        AddMember(name="Cobalt", category_id=category, joined_on=date(2019, 3, 1), contacts=(julien,))
    )


def build_nadia(**changes: object) -> NewContact:
    values: dict[str, object] = {"first_name": "Nadia", "last_name": "Nasri", "email": "nn@cobalt.fr"}
    return NewContact(**(values | changes))  # type: ignore[arg-type]


def load_roles(app: Application, firm_id: int, on: date = TODAY) -> dict[str, tuple[ContactRoleKind, ...]]:
    return {row.name: row.roles for row in app.members.member(firm_id, on).contacts}


def test_a_new_representative_ends_the_old_one_the_day_before(app: Application, firm_id: int) -> None:
    command = AddContact(
        organisation_id=firm_id, contact=build_nadia(roles=(ContactRoleKind.REPRESENTATIVE,), since=date(2027, 5, 10))
    )
    assert_undoable(app, lambda: app.members.add_contact(command))

    assert load_roles(app, firm_id, date(2027, 5, 9)) == {
        "Julien Marchand": (ContactRoleKind.REPRESENTATIVE,),
        "Nadia Nasri": (),
    }
    assert load_roles(app, firm_id, date(2027, 5, 10)) == {
        "Julien Marchand": (),
        "Nadia Nasri": (ContactRoleKind.REPRESENTATIVE,),
    }

    with app.store.read() as unit:
        periods = {row.since: row.until for row in unit.session.query(ContactRole)}
    assert periods == {date(2019, 3, 1): date(2027, 5, 9), date(2027, 5, 10): None}


def test_a_known_person_is_recognised_by_name_and_email_but_a_namesake_is_not(app: Application, firm_id: int) -> None:
    someone = NewContact(first_name="JULIEN", last_name="MARCHAND", email="jm@cobalt.fr")
    app.members.add_contact(AddContact(organisation_id=firm_id, contact=someone))
    first, second = app.members.member(firm_id).contacts
    assert first.person_id == second.person_id

    namesake = NewContact(first_name="Julien", last_name="Marchand", email="other@cobalt.fr")
    app.members.add_contact(AddContact(organisation_id=firm_id, contact=namesake))
    assert len({row.person_id for row in app.members.member(firm_id).contacts}) == 2


def test_a_contact_is_changed_with_its_person_and_its_roles(app: Application, firm_id: int) -> None:
    contact = app.members.add_contact(
        AddContact(organisation_id=firm_id, contact=build_nadia(roles=(ContactRoleKind.ALTERNATE,)))
    )

    command = EditContact(
        contact_id=contact,
        version=1,
        last_name="Nasri-Roux",
        function="Directrice",
        phone="05 49 00 00 00",
        roles=(ContactRoleKind.INVOICING,),
        roles_since=TODAY,
    )

    assert_undoable(app, lambda: app.members.edit_contact(command))
    contact_row = next(row for row in app.members.member(firm_id).contacts if row.id == contact)
    assert (contact_row.name, contact_row.function, contact_row.phone, contact_row.email, contact_row.roles) == (
        "Nadia Nasri-Roux",
        "Directrice",
        "+33549000000",
        "nn@cobalt.fr",
        (ContactRoleKind.INVOICING,),
    )

    # An edit from the former version is refused.
    with other_workstation(app) as other, pytest.raises(StaleRecordError):
        other.members.edit_contact(EditContact(contact_id=contact, version=1, function="Gérante"))


def test_a_removed_contact_keeps_its_history(app: Application, firm_id: int) -> None:
    (julien,) = app.members.member(firm_id).contacts
    assert_undoable(app, lambda: app.members.remove_contact(julien.id))
    (gone,) = app.members.member(firm_id).contacts
    assert gone.until == date(2027, 5, 31)
    assert not gone.is_present(TODAY)
    assert gone.roles == ()
    assert load_roles(app, firm_id, date(2027, 5, 31)) == {"Julien Marchand": (ContactRoleKind.REPRESENTATIVE,)}


def test_a_contact_added_today_by_mistake_leaves_no_trace(app: Application, firm_id: int) -> None:
    contact = app.members.add_contact(
        AddContact(organisation_id=firm_id, contact=build_nadia(roles=(ContactRoleKind.CONVOCATIONS,)))
    )
    assert_undoable(app, lambda: app.members.remove_contact(contact))
    assert list(load_roles(app, firm_id)) == ["Julien Marchand"]


def test_a_new_organisation_cannot_have_two_representatives(app: Application, firm_id: int) -> None:
    category = app.members.categories()[0].id
    both = (
        build_nadia(roles=(ContactRoleKind.REPRESENTATIVE,)),
        NewContact(last_name="Roy", roles=(ContactRoleKind.REPRESENTATIVE,)),
    )
    with pytest.raises(TwoRepresentativesError):
        app.members.add_member(AddMember(name="Corail", category_id=category, contacts=both))


def test_a_contact_needs_a_last_name_and_a_valid_email_and_phone() -> None:
    with pytest.raises(ValidationError) as error:
        AddContact(organisation_id=1, contact=NewContact(email="nobody", phone="12"))
    assert set(error.value.errors) == {"last_name", "email", "phone"}


def test_an_edit_of_a_contact_with_a_blank_last_name_and_an_invalid_mobile_is_refused() -> None:
    with pytest.raises(ValidationError) as error:
        EditContact(contact_id=1, last_name=" ", mobile="12")
    assert set(error.value.errors) == {"last_name", "mobile"}


def test_the_personal_details_of_a_contact_are_stored_and_edited(app: Application, firm_id: int) -> None:
    personal_details: dict[str, object] = {
        "born_on": date(1980, 2, 1),
        "profession": "Ingénieure",
        "nationality": "Française",
        "street": "3 rue du Port",
        "postcode": "63000",
        "city": "Clermont-Ferrand",
    }
    contact_id = app.members.add_contact(AddContact(organisation_id=firm_id, contact=build_nadia(**personal_details)))

    change = EditContact(contact_id=contact_id, profession=" Directrice ", city="Riom")
    assert_undoable(app, lambda: app.members.edit_contact(change))

    (row,) = [row for row in app.members.member(firm_id).contacts if row.id == contact_id]
    assert (row.born_on, row.profession, row.nationality) == (date(1980, 2, 1), "Directrice", "Française")
    assert (row.street, row.postcode, row.city) == ("3 rue du Port", "63000", "Riom")
