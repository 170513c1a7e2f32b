"""A person changes firm: the past stays with the first, and what was hers there is settled."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date, time
from decimal import Decimal
from typing import Any

import pytest

from secretariat.application import Application
from secretariat.association.rules import MeetingKind
from secretariat.base.errors import Invalid
from secretariat.bodies.commands import SaveBody, SaveMandate
from secretariat.bodies.records import Mandate
from secretariat.bodies.rules import BodyKind
from secretariat.dues.rules import PaymentMethod
from secretariat.events.commands import CreateEvent, Register
from secretariat.events.records import RegistrationPayment
from secretariat.lives.commands import BecomeContact, ChangeFirm
from secretariat.lives.rules import CannotMove
from secretariat.members.commands import AddContact, AddMember, NewContact
from secretariat.members.reads.reaching import Mailboxes
from secretariat.members.rules import PartyKind, Role, State
from secretariat.notes.records import Task
from secretariat.privacy.service import answers
from tests.helpers.remembered import remembered
from tests.helpers.tables import assert_undoable
from tests.services.meetings_sample import COMPANIES, assembly, convoke, note_left, prepare

OLD_MAIL, NEW_MAIL = "marc@abeille.example.org", "marc@brume.example.org"
JUNE_10 = date(2027, 6, 10)


@dataclass(frozen=True)
class Marc:
    """He represents Abeille beside an alternate, sits on the board and in a club, and is registered three times."""

    contact: int
    person: int
    alternate: int
    members: dict[str, int]
    assembly: int
    board: int
    events: tuple[int, ...]


@remembered
def marc(app: Application) -> Marc:
    sample = prepare(app)
    firm, since = sample.members["Abeille"], date(2024, 1, 1)
    contact, alternate = (
        app.members.add_contact(AddContact(organisation_id=firm, contact=NewContact(since=since, **each)))
        for each in (
            {"first_name": "Marc", "last_name": "Fontanel", "email": OLD_MAIL, "roles": (Role.REPRESENTATIVE,)},
            {"first_name": "Lucas", "last_name": "Perrin", "roles": (Role.ALTERNATE, Role.INVOICING)},
        )
    )
    person = next(each.person_id for each in app.members.member(firm).contacts if each.id == contact)
    board = app.meetings.save_meeting(
        assembly(kind=MeetingKind.BOARD, held_on=date(2027, 6, 29), proxies_due_on=None, proxies_due_at=None)
    )
    club = app.bodies.save_body(SaveBody(name="Club Cyber", kind=BodyKind.CLUB))
    for body in (club, next(each.id for each in app.bodies.bodies() if each.kind is BodyKind.BOARD)):
        app.bodies.save_mandate(SaveMandate(body_id=body, person_id=person, organisation_id=firm, starts_on=since))
    events = []
    for title, day in (("Avant", date(2027, 6, 3)), ("Formation", date(2027, 6, 24)), ("Visite", date(2027, 7, 1))):
        hours = {"starts_on": day, "starts": time(9), "ends_on": day, "ends": time(12)}
        events.append(app.events.create_event(CreateEvent(title=title, **hours)))
        app.events.register(Register(event_id=events[-1], person_id=person, organisation_id=firm))
    paid = app.events.sheet(events[1]).registrations[0].id
    with app.store.write("Paid") as unit:
        unit.add(
            RegistrationPayment(registration_id=paid, amount=Decimal(45), paid_on=since, method=PaymentMethod.CARD)
        )
    return Marc(contact, person, alternate, sample.members, sample.meeting_id, board, tuple(events))


def move(app: Application, he: Marc, **changes: Any) -> None:
    """To Brume on 10 June, with what is proposed."""
    values = {"organisation_id": he.members["Brume"], "since": JUNE_10, "email": NEW_MAIL} | changes
    had = app.lives.departure(he.contact, values["since"], values["organisation_id"])
    proposed = {
        "successor_id": he.alternate,
        "clubs": frozenset(each.id for each in had.clubs if each.follows),
        "registrations": frozenset(each.id for each in had.registrations if each.follows),
    }
    app.lives.change_firm(ChangeFirm(contact_id=he.contact, **proposed | values))


def tasks(app: Application) -> list[str]:
    with app.store.read() as unit:
        return [text for (text,) in unit.session.query(Task.text).order_by(Task.id)]


def mandates(app: Application) -> list[tuple[Any, ...]]:
    with app.store.read() as unit:
        return [*map(tuple, unit.session.query(Mandate.organisation_id, Mandate.ended_on).order_by(Mandate.id))]


def test_only_what_he_has_from_that_day_on_is_listed_and_a_place_that_was_paid_stays(app: Application) -> None:
    he = marc(app)
    had = app.lives.departure(he.contact, JUNE_10, he.members["Brume"])
    assert (had.is_representative, had.colleagues[0].name) == (True, "Lucas Perrin")
    assert [(each.title, each.follows) for each in had.registrations] == [
        ("Formation, 24 juin", False),
        ("Visite, 1er juillet", True),
    ]
    assert "29 juin" in had.seats[0].detail
    bare = app.lives.departure(he.alternate)
    assert not any((bare.is_representative, bare.registrations, bare.clubs, bare.seats))


def test_a_change_ahead_takes_effect_on_its_day_and_the_past_stays_with_the_first_firm(app: Application) -> None:
    he = marc(app)
    old, new = he.members["Abeille"], he.members["Brume"]
    assert_undoable(app, lambda: move(app, he))
    for day, head, mail in ((date(2027, 6, 9), "Marc Fontanel", OLD_MAIL), (JUNE_10, "Lucas Perrin", NEW_MAIL)):
        assert next(row.representative for row in app.directory.rows(day) if row.id == old) == head
        own = app.members.member(he.person).email
        with app.store.read() as unit:
            assert Mailboxes(unit.session, day).of_person(he.person, own) == mail
    assert app.members.member(old, JUNE_10).contacts[0].roles == (Role.REPRESENTATIVE, Role.INVOICING)
    assert [each.email for each in app.members.member(he.person).represents] == [OLD_MAIL, NEW_MAIL]
    assert [app.events.sheet(each).registrations[0].organisation_id for each in he.events] == [old, old, new]
    assert mandates(app) == [(old, date(2027, 6, 9)), (old, None), (new, None)]  # the board's is never ended
    agenda = app.meetings.sheet(he.board).agenda
    assert "Mandat de Marc Fontanel, qui quitte Abeille Data" in [each.title for each in agenda]
    assert [each.partition("\xa0:")[0] for each in tasks(app)] == ["Demander qui vient à la place de Marc Fontanel"]


def test_a_club_ends_where_the_new_firm_is_no_member_and_a_seat_without_anybody_is_a_task(app: Application) -> None:
    he = marc(app)
    club = app.lives.departure(he.contact).clubs[0]
    move(app, he, organisation_id=he.members["Bocage"], successor_id=None, clubs=frozenset({club.id}), since=app.today)
    assert len(mandates(app)) == 2
    assert tasks(app)[0].startswith("Siège à pourvoir")
    assert app.members.member(he.person).email == NEW_MAIL


def test_after_the_convocation_the_roll_names_the_successor_who_is_to_be_sent_one(app: Application) -> None:
    he = marc(app)
    convoke(app, he.assembly)
    note_left(app, he.assembly)
    if app.meetings.roll(he.assembly).frozen_at is None:
        app.meetings.freeze_roll(he.assembly)
    move(app, he)
    line = next(each for each in app.meetings.roll(he.assembly).entries if each.party_id == he.members["Abeille"])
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
        with pytest.raises(Invalid) as refused:
            move(app, he, **changes)
        assert [*refused.value.errors] == [field]
    with pytest.raises(CannotMove, match="n’est plus un contact"):
        move(app, he, successor_id=he.contact)
    move(app, he, since=app.today)
    with pytest.raises(CannotMove, match="déjà noté"):
        move(app, he, organisation_id=he.members["Perdue"], since=app.today)


def test_a_known_person_is_named_where_the_same_name_is_typed_for_another_firm(app: Application) -> None:
    he = marc(app)
    assert [each.organisation for each in app.lives.namesakes("marc FONTANEL", he.members["Brume"])] == ["Abeille Data"]
    assert not app.lives.namesakes("Marc Fontanel", he.members["Abeille"])


def test_a_member_in_person_becomes_the_contact_of_a_firm_and_may_resign(app: Application) -> None:
    firm = marc(app).members["Brume"]
    person = app.members.add_member(AddMember(kind=PartyKind.PERSON, last_name="Nasri", category_id=COMPANIES))
    command = BecomeContact(person_id=person, organisation_id=firm, since=app.today, function="DSI", resigns=True)
    assert_undoable(app, lambda: app.lives.become_contact(command))
    detail = app.members.member(person)
    assert (detail.memberships[0].state, detail.represents[0].function) == (State.RESIGNED, "DSI")
    with pytest.raises(CannotMove, match="seule une personne"):
        app.lives.become_contact(BecomeContact(person_id=firm, organisation_id=firm, since=app.today))


def test_a_second_change_before_one_that_lies_ahead_does_not_give_him_two_firms(app: Application) -> None:
    he = marc(app)
    move(app, he)
    with pytest.raises(CannotMove, match="Atelier Brume"):
        move(app, he, organisation_id=he.members["Doyenne"], since=date(2027, 6, 5), successor_id=None)


@pytest.mark.parametrize("email", [NEW_MAIL, ""])
def test_his_personal_data_never_go_to_the_firm_that_he_left(app: Application, email: str) -> None:
    he = marc(app)
    move(app, he, since=app.today, email=email)
    with app.store.read() as unit:
        (person,) = answers.chosen(unit.session, [he.person], app.today)
        assert answers.reader_for(unit.session, person).email == email


def test_his_leaving_has_a_line_of_its_own_in_the_journal_and_so_has_the_making_of_the_record(app: Application) -> None:
    he = marc(app)
    move(app, he, since=app.today)
    titles = [each.title for each in app.directory.record(he.members["Abeille"]).journal]
    assert "Marc Fontanel quitte Abeille Data pour Atelier Brume" in titles
    assert titles.count("Fiche créée") == 1


def test_a_change_that_lies_ahead_is_told_with_its_day_and_the_present_firm_is_found_first(app: Application) -> None:
    he = marc(app)
    move(app, he)
    assert app.history(limit=1)[0].label == "Marc Fontanel quittera Abeille Data pour Atelier Brume le 10/06/2027"
    found = app.search.find("fontanel marc").sections[0].answers
    now, later = (" ".join(each.passage.detail.split()) for each in found)
    assert now.endswith("Abeille Data · jusqu’au 9 juin")
    assert later.endswith("Atelier Brume · dès le 10 juin")
