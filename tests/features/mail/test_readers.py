"""Test who reads a member's mail: a child's relatives, a household that moves, a company whose contact leaves."""

from collections.abc import Callable
from dataclasses import replace
from datetime import date, timedelta

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import UserError
from secretariat.core.questions import answering
from secretariat.features.mail.mail_merge import queue_mailing
from secretariat.features.members.commands import (
    AddContact,
    AddMember,
    ChangeState,
    EditMember,
    NewContact,
    NewGuardian,
)
from secretariat.features.members.rules.members import Channel, ContactRoleKind, State
from secretariat.features.merge.commands import ChangeFirm, RecordDeath
from secretariat.features.newsletter.service import NewsletterService
from tests.helpers.bounce_samples import POSTFIX_NO_DOMAIN, build_raw_report
from tests.helpers.club import create_club
from tests.helpers.families import SENDER, add_families, add_person, send_emails, write_to

MOTHER = "mere@example.org"
FATHER = "pere@example.org"
CYRIL = "cyril@cirrus.example"
CHLOE = "chloe@cirrus.example"
LONG_AGO = date(2020, 1, 1)


@pytest.fixture(autouse=True)
def club(app: Application) -> None:
    create_club(app)


@pytest.fixture
def child(app: Application) -> int:
    party_id = add_person(app, "Maël Roux", born_on=LONG_AGO, email=MOTHER, extra={"second_email": FATHER})
    app.members.set_guardian(party_id, NewGuardian(first_name="Isabelle", last_name="Roux"))
    return party_id


def find_email(app: Application, party_id: int) -> str:
    return app.members.addressees([party_id])[party_id].email


def add_firm(app: Application, email: str = CYRIL, since: date = LONG_AGO) -> tuple[int, int]:
    """Return the ids of a firm and of its representative, who have the same e-mail address."""
    firm = app.members.add_member(AddMember(category_id=app.members.categories()[0].id, name="Cirrus", email=email))
    cyril = NewContact(last_name="Abadie", email=email, since=since, roles=(ContactRoleKind.REPRESENTATIVE,))
    return firm, app.members.add_contact(AddContact(organisation_id=firm, contact=cyril))


def test_child_and_sister_use_the_childs_address_if_the_guardian_has_none(app: Application, child: int) -> None:
    sister = add_person(app, "Zoé Roux", born_on=LONG_AGO, housemate_id=child)
    assert [find_email(app, child), find_email(app, sister)] == [MOTHER, MOTHER]


def test_second_parent_gets_news_without_personal_documents(app: Application, child: int) -> None:
    write_to(app, [child])
    original, copy = send_emails(app)
    assert original.address == MOTHER
    assert len(original.files) == 1
    assert copy.address == FATHER
    assert copy.files == ()
    assert "Maël Roux" in copy.text
    assert "Isabelle" not in copy.text


def test_second_parent_gets_no_link_from_a_message_about_a_vote(app: Application, child: int) -> None:
    body = "Votez sur https://vote.example/?a=1&b=jeton, www.jeton.example ou forms.example/jeton avant lundi."
    text = replace(app.member_letters.build_letters([child]).with_body(body), subject="https://vote.example/jeton")
    queue_mailing(app, text, {child: (Channel.EMAIL,)}, enclosures=(), sender=SENDER, held_s=0)
    original, copy = send_emails(app)
    assert original.text.count("jeton") == 3
    assert "jeton" not in copy.subject + copy.text + copy.page
    assert "lundi" in copy.text


@pytest.mark.parametrize(
    "link",
    [
        "[ici](https://vote.example/jeton)",
        "[jeton.example](https://jeton.example)",
        "https://vote.example/**jeton**",
        "\n\n| Qui | Où |\n|---|---|\n| Maël | [ici](https://vote.example/jeton) |",
    ],
)
def test_second_parent_gets_no_formatted_voting_link(app: Application, child: int, link: str) -> None:
    text = app.member_letters.build_letters([child]).with_body(f"Votez avant lundi {link}")
    queue_mailing(app, text, {child: (Channel.EMAIL,)}, enclosures=("letter",), sender=SENDER, held_s=0)
    original, copy = send_emails(app)
    assert "jeton" in original.page
    assert "jeton" not in copy.text + copy.page
    assert "lundi" in copy.text
    assert copy.files == ()


def test_second_parent_gets_no_copy_of_a_reminder(app: Application, child: int) -> None:
    reminders = app.dues_letters.prepare_reminders()
    queue_mailing(app, reminders, {child: (Channel.EMAIL,)}, enclosures=(), sender=SENDER, held_s=0)
    assert [email.address for email in send_emails(app)] == [MOTHER]


def test_second_parent_gets_no_copy_if_the_writer_declines_it(app: Application, child: int) -> None:
    declined = replace(app.member_letters.build_letters([child]), with_parent_copies=False)
    queue_mailing(app, declined, {child: (Channel.EMAIL,)}, enclosures=(), sender=SENDER, held_s=0)
    assert [email.address for email in send_emails(app)] == [MOTHER]


def test_second_parent_unsubscribes_alone(app: Application, child: int) -> None:
    write_to(app, [child])
    newsletter = app.service(NewsletterService)
    assert newsletter.build_letters().list_parent_copies(newsletter.build_letters().addressees)

    newsletter.process_unsubscribe_reply(f"From: {FATHER}\nSubject: Ne plus recevoir la lettre\n\n".encode())
    letters = newsletter.build_letters()
    assert [addressee.email for addressee in letters.addressees] == [MOTHER]
    assert letters.list_parent_copies(letters.addressees) == []


def test_queued_copy_is_withdrawn_with_the_second_address(app: Application, child: int) -> None:
    write_to(app, [child])
    app.members.edit_member(EditMember(party_id=child, version=None, extra={}))
    assert [email.address for email in send_emails(app)] == [MOTHER]


@pytest.mark.parametrize(
    ("moves_alone", "housemate_street", "home_count"),
    [
        pytest.param(False, "9 quai Neuf", 1, id="the household moves"),
        pytest.param(True, "7 rue des Lilas", 2, id="she moves alone"),
    ],
)
def test_new_address_asks_whether_the_household_moves(
    app: Application, moves_alone: bool, housemate_street: str, home_count: int
) -> None:
    families = add_families(app)
    with answering(lambda _question: moves_alone):
        app.members.edit_member(EditMember(party_id=families.monique, version=None, street="9 quai Neuf"))

    readers = app.members.addressees([families.monique, families.jean_pierre])
    assert readers[families.jean_pierre].address.street == housemate_street
    home_keys = {reader.family.home_key for reader in readers.values() if reader.family}
    assert len(home_keys) == home_count
    assert len(app.members.member(families.monique).household) == 1


def remove_contact(app: Application, contact_id: int) -> None:
    app.members.remove_contact(contact_id)


def record_death(app: Application, contact_id: int) -> None:
    app.merge.record_death(RecordDeath(contact_id=contact_id, died_on=app.today))


def move_to_another_firm(app: Application, contact_id: int) -> None:
    other = app.members.add_member(AddMember(category_id=app.members.categories()[0].id, name="Delta"))
    app.merge.change_firm(ChangeFirm(contact_id=contact_id, organisation_id=other, since=app.today, email="c@d.fr"))


@pytest.mark.parametrize("is_new", [False, True], ids=["contact for years", "contact since today"])
@pytest.mark.parametrize("leave", [remove_contact, record_death, move_to_another_firm])
def test_nothing_more_goes_to_a_contact_who_left(
    app: Application, leave: Callable[[Application, int], None], is_new: bool
) -> None:
    firm, contact = add_firm(app, since=app.today if is_new else LONG_AGO)
    app.members.add_contact(AddContact(organisation_id=firm, contact=NewContact(last_name="Poupard", email=CHLOE)))
    write_to(app, [firm])

    leave(app, contact)

    assert send_emails(app) == []
    assert find_email(app, firm) == CHLOE


def test_planned_departure_stops_mail_and_copies_on_its_day(app: Application, clock: FixedClock) -> None:
    firm, contact = add_firm(app)
    app.members.remove_contact(contact, app.today + timedelta(days=1))
    (sent,) = app.outbox.messages(write_to(app, [firm]))
    assert [email.address for email in send_emails(app)] == [CYRIL]

    write_to(app, [firm])
    clock.instant += timedelta(days=1)
    assert send_emails(app) == []
    with pytest.raises(UserError, match="a quitté l’organisation"):
        app.outbox.send_copy(sent.id, SENDER)


@pytest.mark.parametrize(
    ("email", "keeps", "expected"),
    [
        pytest.param(CYRIL, False, "", id="personal address dropped"),
        pytest.param(CYRIL, True, CYRIL, id="personal address kept"),
        pytest.param("info@c.fr", False, "info@c.fr", id="generic address always kept"),
    ],
)
def test_last_contact_leaving_asks_about_the_address(app: Application, email: str, keeps: bool, expected: str) -> None:
    firm, contact = add_firm(app, email)
    with answering(lambda _question: keeps):
        app.members.remove_contact(contact)
    assert find_email(app, firm) == expected


def test_a_deceased_member_no_longer_receives_the_mail_of_the_firm_he_represented(app: Application) -> None:
    cyril = add_person(app, "Cyril Abadie", email=CYRIL)
    firm = app.members.add_member(AddMember(category_id=app.members.categories()[0].id, name="Cirrus", email=CYRIL))
    contact = NewContact(person_id=cyril, last_name="Abadie", roles=(ContactRoleKind.REPRESENTATIVE,))
    app.members.add_contact(AddContact(organisation_id=firm, contact=contact))
    app.members.change_state(ChangeState(party_id=cyril, state=State.DECEASED, since=app.today))
    reader = app.members.addressees([firm])[firm]
    assert (reader.email, reader.representative) == ("", "")


def test_second_parent_keeps_the_links_of_ordinary_news(app: Application, child: int) -> None:
    text = app.member_letters.build_letters([child]).with_body("Votre sélection de photos : https://club.example/gala")
    queue_mailing(app, text, {child: (Channel.EMAIL,)}, enclosures=(), sender=SENDER, held_s=0)
    _original, copy = send_emails(app)
    assert "https://club.example/gala" in copy.text


def test_mistyped_domain_is_explained_and_no_longer_written_to(app: Application, child: int) -> None:
    write_to(app, [child])
    email = app.outbox.claim_next_email(SENDER)
    assert email is not None

    row = app.outbox.import_bounce_report(build_raw_report(POSTFIX_NO_DOMAIN, email.number))

    assert row is not None
    assert row.reply.endswith("name=lion.example type=A: Host not found")
    assert row.trouble == "domain"
    assert not row.is_ready
    assert list(app.outbox.bounced_addresses()) == [MOTHER]


@pytest.mark.parametrize(
    "body",
    [
        "Vous n’avez pas encore voté : https://site.example/jeton",
        "Renouvellement du bureau, votre bulletin : https://site.example/jeton",
        "Votre lien pour l’AG : https://site.example/jeton",
        "Le voici de nouveau : https://site.example/jeton7Kq2",
    ],
)
def test_second_parent_gets_no_link_from_a_reminder_to_the_guardian(app: Application, child: int, body: str) -> None:
    text = app.member_letters.build_letters([child]).with_body(body)
    queue_mailing(app, text, {child: (Channel.EMAIL,)}, enclosures=(), sender=SENDER, held_s=0)
    _original, copy = send_emails(app)
    assert "jeton" not in copy.text + copy.page
