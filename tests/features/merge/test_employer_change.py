"""Test a contact's change of employer: her past stays with the first firm, and her roles there are settled."""

from __future__ import annotations

from datetime import date

import pytest

from secretariat.application import Application
from secretariat.core.errors import ValidationError
from secretariat.features.events.queries.letter_recipients import load_participant_recipients
from secretariat.features.members.commands import AddMember, ChangeState
from secretariat.features.members.models import Contact, Party
from secretariat.features.members.queries.member_emails import MemberEmailResolver
from secretariat.features.members.rules.members import ContactRoleKind, PartyKind, State
from secretariat.features.merge.commands import BecomeContact
from secretariat.features.merge.rules import ContactChangeError
from secretariat.features.privacy.access_request import build_subject_recipient, load_selected_subjects
from tests.helpers.services.employer_change import JUNE_10, NEW_MAIL, OLD_MAIL, mandates, marc, move, tasks
from tests.helpers.services.meetings_sample import COMPANIES, convoke, mark_convocations_sent
from tests.helpers.tables import assert_undoable


def test_the_preview_lists_the_successor_the_later_registrations_and_the_board_seat(app: Application) -> None:
    sample = marc(app)
    preview = app.merge.preview_departure(sample.contact, JUNE_10, sample.members["Brume"])
    assert preview.is_representative
    assert preview.colleagues[0].name == "Lucas Perrin"

    # The paid place stays with the firm.
    assert [(registration.title, registration.follows) for registration in preview.registrations] == [
        ("Formation, 24 juin", False),
        ("Visite, 1er juillet", True),
    ]
    assert "29 juin" in preview.seats[0].detail


def test_the_preview_is_empty_for_an_alternate_without_commitments(app: Application) -> None:
    preview = app.merge.preview_departure(marc(app).alternate)
    assert not preview.is_representative
    assert not preview.registrations
    assert not preview.clubs
    assert not preview.seats


def test_a_future_change_takes_effect_on_its_day_and_the_past_stays_with_the_first_firm(app: Application) -> None:
    sample = marc(app)
    old = sample.members["Abeille"]
    new = sample.members["Brume"]

    assert_undoable(app, lambda: move(app, sample))

    for day, representative, mail in (
        (date(2027, 6, 9), "Marc Fontanel", OLD_MAIL),
        (JUNE_10, "Lucas Perrin", NEW_MAIL),
    ):
        assert next(row.representative for row in app.overview.rows(day) if row.id == old) == representative
        personal_email = app.members.member(sample.person).email
        with app.store.read() as unit:
            assert MemberEmailResolver(unit.session, day).get_person_email(sample.person, personal_email) == mail
    assert app.members.member(old, JUNE_10).contacts[0].roles == (
        ContactRoleKind.REPRESENTATIVE,
        ContactRoleKind.INVOICING,
    )
    assert [contact.email for contact in app.members.member(sample.person).represents] == [OLD_MAIL, NEW_MAIL]

    assert [app.events.detail(event_id).registrations[0].organisation_id for event_id in sample.events] == [
        old,
        old,
        new,
    ]
    assert mandates(app) == [(old, date(2027, 6, 9)), (old, None), (new, None)]  # the board's is never ended
    agenda = app.meetings.detail(sample.board).agenda
    assert "Mandat de Marc Fontanel, qui quitte Abeille Data" in [item.title for item in agenda]
    assert [task.partition("\xa0:")[0] for task in tasks(app)] == ["Demander qui vient à la place de Marc Fontanel"]


def test_moving_to_a_non_member_ends_club_mandates_and_a_seat_without_a_successor_gives_a_task(
    app: Application,
) -> None:
    sample = marc(app)
    club = app.merge.preview_departure(sample.contact).clubs[0]
    move(
        app,
        sample,
        organisation_id=sample.members["Bocage"],
        successor_id=None,
        clubs=frozenset({club.id}),
        since=app.today,
    )

    assert len(mandates(app)) == 2
    assert tasks(app)[0].startswith("Poste à pourvoir")
    assert app.members.member(sample.person).email == NEW_MAIL


@pytest.mark.both_databases
def test_a_dissolved_firm_gets_no_task_to_find_a_representative(app: Application) -> None:
    sample = marc(app)
    app.members.change_state(ChangeState(party_id=sample.members["Abeille"], state=State.DISSOLVED, since=app.today))

    move(app, sample, successor_id=None)

    assert [text for text in tasks(app) if "représente" in text] == []


def test_after_the_convocation_the_roll_names_the_successor_and_a_task_asks_to_convene_him(app: Application) -> None:
    sample = marc(app)
    convoke(app, sample.assembly)
    mark_convocations_sent(app, sample.assembly)
    if app.meetings.roll(sample.assembly).frozen_at is None:
        app.meetings.freeze_roll(sample.assembly)

    move(app, sample)

    line = next(
        entry for entry in app.meetings.roll(sample.assembly).entries if entry.party_id == sample.members["Abeille"]
    )
    assert line.representative == "Lucas Perrin"
    assert tasks(app)[0].startswith("Envoyer la convocation à Lucas Perrin")


def test_an_invalid_firm_date_or_email_is_refused_on_its_field(app: Application) -> None:
    sample = marc(app)
    for changes, field in (
        ({"organisation_id": sample.members["Abeille"]}, "organisation_id"),
        ({"organisation_id": sample.person}, "organisation_id"),
        ({"since": date(2023, 1, 1)}, "since"),
        ({"email": "marc"}, "email"),
    ):
        with pytest.raises(ValidationError) as refused:
            move(app, sample, **changes)
        assert [*refused.value.errors] == [field]


def test_a_contact_cannot_be_his_own_successor(app: Application) -> None:
    sample = marc(app)
    with pytest.raises(ContactChangeError, match="n’est plus un contact"):
        move(app, sample, successor_id=sample.contact)


def test_a_contact_cannot_leave_the_same_firm_twice(app: Application) -> None:
    sample = marc(app)
    move(app, sample, since=app.today)
    with pytest.raises(ContactChangeError, match="déjà enregistré"):
        move(app, sample, organisation_id=sample.members["Perdue"], since=app.today)


def test_a_namesake_is_found_only_among_the_contacts_of_other_firms(app: Application) -> None:
    sample = marc(app)
    assert [
        namesake.organisation for namesake in app.merge.find_namesakes("marc FONTANEL", sample.members["Brume"])
    ] == ["Abeille Data"]
    assert not app.merge.find_namesakes("Marc Fontanel", sample.members["Abeille"])


def test_a_member_in_person_becomes_the_contact_of_a_firm_and_may_resign(app: Application) -> None:
    firm = marc(app).members["Brume"]
    person = app.members.add_member(AddMember(kind=PartyKind.PERSON, last_name="Nasri", category_id=COMPANIES))
    command = BecomeContact(person_id=person, organisation_id=firm, since=app.today, function="DSI", resigns=True)
    assert_undoable(app, lambda: app.merge.become_contact(command))
    detail = app.members.member(person)
    assert detail.memberships[0].state == State.RESIGNED
    assert detail.represents[0].function == "DSI"

    # A firm cannot become a contact.
    with pytest.raises(ContactChangeError, match="Seule une personne"):
        app.merge.become_contact(BecomeContact(person_id=firm, organisation_id=firm, since=app.today))


def test_a_change_is_refused_while_a_later_one_is_planned(app: Application) -> None:
    sample = marc(app)
    move(app, sample)
    with pytest.raises(ContactChangeError, match="Atelier Brume"):
        move(app, sample, organisation_id=sample.members["Doyenne"], since=date(2027, 6, 5), successor_id=None)


@pytest.mark.parametrize("email", [NEW_MAIL, ""])
def test_a_copy_of_personal_data_is_never_addressed_to_the_former_employer(app: Application, email: str) -> None:
    sample = marc(app)
    move(app, sample, since=app.today, email=email)
    with app.store.read() as unit:
        (person,) = load_selected_subjects(unit.session, [sample.person], app.today)
        assert build_subject_recipient(unit.session, person, app.today).email == email


def test_the_journal_of_the_former_firm_shows_the_departure_and_one_creation(app: Application) -> None:
    sample = marc(app)
    move(app, sample, since=app.today)
    titles = [entry.title for entry in app.overview.load_record(sample.members["Abeille"]).journal]
    assert "Marc Fontanel quitte Abeille Data pour Atelier Brume" in titles
    assert titles.count("Fiche créée") == 1


def test_a_future_change_is_shown_with_its_date_in_the_history(app: Application) -> None:
    move(app, marc(app))
    assert app.history(limit=1)[0].label == "Marc Fontanel quittera Abeille Data pour Atelier Brume le 10/06/2027"


def test_the_search_lists_the_current_firm_before_the_future_one(app: Application) -> None:
    move(app, marc(app))
    answers = app.search.find("fontanel marc").sections[0].results
    now, later = (" ".join(answer.entry.detail.split()) for answer in answers)
    assert now.endswith("Abeille Data · jusqu’au 9 juin")
    assert later.endswith("Atelier Brume · dès le 10 juin")


def load_participant_email(app: Application, event_id: int) -> str:
    with app.store.read() as unit:
        (reader,) = load_participant_recipients(unit.session, event_id, JUNE_10).values()
    return reader.email


def test_mail_about_a_place_that_stays_goes_to_the_former_firm(app: Application) -> None:
    sample = marc(app)
    move(app, sample)
    with app.store.write("E-mail") as unit:
        unit.get(Contact, sample.alternate).email = "lucas@abeille.example.org"
    assert load_participant_email(app, sample.events[1]) == "lucas@abeille.example.org"


def test_mail_about_a_place_that_stays_is_posted_if_the_former_firm_has_no_e_mail(app: Application) -> None:
    sample = marc(app)
    move(app, sample)
    with app.store.write("E-mail") as unit:
        unit.get(Party, sample.members["Abeille"]).email = ""
    assert load_participant_email(app, sample.events[1]) == ""


def test_mail_about_a_place_that_follows_goes_to_the_new_address(app: Application) -> None:
    sample = marc(app)
    move(app, sample)
    assert load_participant_email(app, sample.events[2]) == NEW_MAIL


def test_mail_about_an_event_before_the_change_goes_to_the_new_address(app: Application) -> None:
    sample = marc(app)
    move(app, sample)
    assert load_participant_email(app, sample.events[0]) == NEW_MAIL
