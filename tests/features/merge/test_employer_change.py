"""A person changes firm: the past stays with the first, and what was hers there is settled."""

from __future__ import annotations

from datetime import date

import pytest

from secretariat.application import Application
from secretariat.core.errors import ValidationError
from secretariat.features.members.commands import AddMember
from secretariat.features.members.queries.addressees import MemberEmailResolver
from secretariat.features.members.rules.members import ContactRoleKind, PartyKind, State
from secretariat.features.merge.commands import BecomeContact
from secretariat.features.merge.rules import ContactChangeError
from secretariat.features.privacy.access_request import build_subject_recipient, load_selected_subjects
from tests.helpers.services.employer_change import JUNE_10, NEW_MAIL, OLD_MAIL, mandates, marc, move, tasks
from tests.helpers.services.meetings_sample import COMPANIES, convoke, mark_convocations_sent
from tests.helpers.tables import assert_undoable


def test_only_what_he_has_from_that_day_on_is_listed_and_a_place_that_was_paid_stays(app: Application) -> None:
    he = marc(app)
    had = app.merge.preview_departure(he.contact, JUNE_10, he.members["Brume"])
    assert (had.is_representative, had.colleagues[0].name) == (True, "Lucas Perrin")
    assert [(registration.title, registration.follows) for registration in had.registrations] == [
        ("Formation, 24 juin", False),
        ("Visite, 1er juillet", True),
    ]
    assert "29 juin" in had.seats[0].detail
    alternate_departure = app.merge.preview_departure(he.alternate)
    assert not any(
        (
            alternate_departure.is_representative,
            alternate_departure.registrations,
            alternate_departure.clubs,
            alternate_departure.seats,
        )
    )


def test_a_change_ahead_takes_effect_on_its_day_and_the_past_stays_with_the_first_firm(app: Application) -> None:
    he = marc(app)
    old = he.members["Abeille"]
    new = he.members["Brume"]
    assert_undoable(app, lambda: move(app, he))
    for day, head, mail in ((date(2027, 6, 9), "Marc Fontanel", OLD_MAIL), (JUNE_10, "Lucas Perrin", NEW_MAIL)):
        assert next(row.representative for row in app.overview.rows(day) if row.id == old) == head
        own = app.members.member(he.person).email
        with app.store.read() as unit:
            assert MemberEmailResolver(unit.session, day).get_person_email(he.person, own) == mail
    assert app.members.member(old, JUNE_10).contacts[0].roles == (
        ContactRoleKind.REPRESENTATIVE,
        ContactRoleKind.INVOICING,
    )
    assert [contact.email for contact in app.members.member(he.person).represents] == [OLD_MAIL, NEW_MAIL]
    assert [app.events.detail(event_id).registrations[0].organisation_id for event_id in he.events] == [old, old, new]
    assert mandates(app) == [(old, date(2027, 6, 9)), (old, None), (new, None)]  # the board's is never ended
    agenda = app.meetings.detail(he.board).agenda
    assert "Mandat de Marc Fontanel, qui quitte Abeille Data" in [item.title for item in agenda]
    assert [task.partition("\xa0:")[0] for task in tasks(app)] == ["Demander qui vient à la place de Marc Fontanel"]


def test_a_club_ends_where_the_new_firm_is_no_member_and_a_seat_without_anybody_is_a_task(app: Application) -> None:
    he = marc(app)
    club = app.merge.preview_departure(he.contact).clubs[0]
    move(app, he, organisation_id=he.members["Bocage"], successor_id=None, clubs=frozenset({club.id}), since=app.today)
    assert len(mandates(app)) == 2
    assert tasks(app)[0].startswith("Poste à pourvoir")
    assert app.members.member(he.person).email == NEW_MAIL


def test_after_the_convocation_the_roll_names_the_successor_who_is_to_be_sent_one(app: Application) -> None:
    he = marc(app)
    convoke(app, he.assembly)
    mark_convocations_sent(app, he.assembly)
    if app.meetings.roll(he.assembly).frozen_at is None:
        app.meetings.freeze_roll(he.assembly)
    move(app, he)
    line = next(entry for entry in app.meetings.roll(he.assembly).entries if entry.party_id == he.members["Abeille"])
    assert line.representative == "Lucas Perrin"
    assert tasks(app)[0].startswith("Envoyer la convocation à Lucas Perrin")


def test_where_he_cannot_go_is_said_beside_its_field(app: Application) -> None:
    he = marc(app)
    for changes, field in (
        ({"organisation_id": he.members["Abeille"]}, "organisation_id"),
        ({"organisation_id": he.person}, "organisation_id"),
        ({"since": date(2023, 1, 1)}, "since"),
        ({"email": "marc"}, "email"),
    ):
        with pytest.raises(ValidationError) as refused:
            move(app, he, **changes)
        assert [*refused.value.errors] == [field]
    with pytest.raises(ContactChangeError, match="n’est plus un contact"):
        move(app, he, successor_id=he.contact)
    move(app, he, since=app.today)
    with pytest.raises(ContactChangeError, match="déjà enregistré"):
        move(app, he, organisation_id=he.members["Perdue"], since=app.today)


def test_a_known_person_is_named_where_the_same_name_is_typed_for_another_firm(app: Application) -> None:
    he = marc(app)
    assert [namesake.organisation for namesake in app.merge.find_namesakes("marc FONTANEL", he.members["Brume"])] == [
        "Abeille Data"
    ]
    assert not app.merge.find_namesakes("Marc Fontanel", he.members["Abeille"])


def test_a_member_in_person_becomes_the_contact_of_a_firm_and_may_resign(app: Application) -> None:
    firm = marc(app).members["Brume"]
    person = app.members.add_member(AddMember(kind=PartyKind.PERSON, last_name="Nasri", category_id=COMPANIES))
    command = BecomeContact(person_id=person, organisation_id=firm, since=app.today, function="DSI", resigns=True)
    assert_undoable(app, lambda: app.merge.become_contact(command))
    detail = app.members.member(person)
    assert (detail.memberships[0].state, detail.represents[0].function) == (State.RESIGNED, "DSI")
    with pytest.raises(ContactChangeError, match="Seule une personne"):
        app.merge.become_contact(BecomeContact(person_id=firm, organisation_id=firm, since=app.today))


def test_a_second_change_before_one_that_lies_ahead_does_not_give_him_two_firms(app: Application) -> None:
    he = marc(app)
    move(app, he)
    with pytest.raises(ContactChangeError, match="Atelier Brume"):
        move(app, he, organisation_id=he.members["Doyenne"], since=date(2027, 6, 5), successor_id=None)


@pytest.mark.parametrize("email", [NEW_MAIL, ""])
def test_his_personal_data_never_go_to_the_firm_that_he_left(app: Application, email: str) -> None:
    he = marc(app)
    move(app, he, since=app.today, email=email)
    with app.store.read() as unit:
        (person,) = load_selected_subjects(unit.session, [he.person], app.today)
        assert build_subject_recipient(unit.session, person, app.today).email == email


def test_his_leaving_has_a_line_of_its_own_in_the_journal_and_so_has_the_making_of_the_record(app: Application) -> None:
    he = marc(app)
    move(app, he, since=app.today)
    titles = [entry.title for entry in app.overview.load_record(he.members["Abeille"]).journal]
    assert "Marc Fontanel quitte Abeille Data pour Atelier Brume" in titles
    assert titles.count("Fiche créée") == 1


def test_a_change_that_lies_ahead_is_told_with_its_day_and_the_present_firm_is_found_first(app: Application) -> None:
    he = marc(app)
    move(app, he)
    assert app.history(limit=1)[0].label == "Marc Fontanel quittera Abeille Data pour Atelier Brume le 10/06/2027"
    answers = app.search.find("fontanel marc").sections[0].results
    now, later = (" ".join(answer.entry.detail.split()) for answer in answers)
    assert now.endswith("Abeille Data · jusqu’au 9 juin")
    assert later.endswith("Atelier Brume · dès le 10 juin")
