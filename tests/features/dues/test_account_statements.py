"""Test « Relevé du compte »: its lines, whom it shows, and who gets it."""

import json
from datetime import date
from decimal import Decimal
from io import BytesIO
from pathlib import Path

import pytest
from sqlalchemy import select

from secretariat.application import Application
from secretariat.core.errors import NotFoundError
from secretariat.features.dues.commands import CancelPayment, Cheque, RecordPayment, SaveEnrolment
from secretariat.features.dues.rows.account_statements import AccountStatement
from secretariat.features.dues.service.account_statements import AccountStatementService
from secretariat.features.ledger.rules.kinds import PaymentMethod, PaymentReversal
from secretariat.features.mail.mail_merge import queue_mailing
from secretariat.features.mail.models import Message
from secretariat.features.members.commands import NewGuardian
from secretariat.features.members.rules.members import Channel
from tests.helpers.account_statements import add_places, check_statements_agree, load_statement, lower_due
from tests.helpers.cli.runner import Run
from tests.helpers.families import SENDER, send_emails
from tests.helpers.family_club import FamilyClub
from tests.helpers.pdf.pdf_samples import flat, texts
from tests.helpers.services import event_tickets
from tests.helpers.services.accounting_sample import pay
from tests.helpers.services.dues_letters_sample import read_letter_texts

pytestmark = pytest.mark.both_databases

FEBRUARY = date(2027, 2, 5)
CHILD = {"born_on": date(2016, 5, 1)}


@pytest.fixture
def club(app: Application) -> FamilyClub:
    return FamilyClub(app, rule=None)


def list_lines(statement: AccountStatement) -> dict[int | None, list[tuple[object, ...]]]:
    return {
        section.year: [(" ".join(line.label.split()), line.asked, line.paid, line.refunded) for line in section.lines]
        for section in statement.sections
    }


def queue_statement(app: Application, party_id: int) -> None:
    letters = app.service(AccountStatementService).prepare_letter(party_id)
    channels = {addressee.party_id: (Channel.EMAIL,) for addressee in letters.addressees}
    queue_mailing(app, letters, channels, enclosures=("letter",), sender=SENDER, held_s=0)


def add_separated_family(club: FamilyClub, rate: str = "Jeune") -> tuple[int, int]:
    """Add two children of one household, each with one of their separated parents as guardian."""
    tom = club.add("Tom Roy", rate, **CHILD)
    zoe = club.add("Zoé Roy", rate, relative=tom, **CHILD)
    club.app.members.set_guardian(tom, NewGuardian(first_name="Yves", last_name="Roy", email="yves@example.org"))
    club.app.members.set_guardian(zoe, NewGuardian(first_name="Anne", last_name="Gay", email="anne@example.org"))
    return tom, zoe


def test_a_familys_statement_lists_what_was_asked_paid_and_refunded_by_season(
    app: Application, club: FamilyClub
) -> None:
    lucie, arthur = club.add_siblings()
    shares = {due.id: due.balance for id_ in (lucie, arthur) for due in app.dues.member_dues(id_)}
    pay(app, lucie, 350, method=PaymentMethod.CHEQUE, cheque_number="4410021", allocation=shares)
    club.go_to(FEBRUARY)
    lower_due(app, arthur, 50)
    club.open_next_season()
    pay(app, lucie, 80, method=PaymentMethod.CASH, year=2027)

    statement = load_statement(app, arthur)

    assert list_lines(statement) == {
        2027: [("Cotisation · Lucie Morel", 200, 0, 0), ("Paiement en espèces", 0, 80, 0)],
        2026: [
            ("Cotisation · Lucie Morel", 200, 0, 0),
            ("Cotisation · Arthur Morel", 150, 0, 0),
            ("Paiement par chèque n° 4410021", 0, 350, 0),
            ("Réduction · Cotisation · Arthur Morel", -100, 0, 0),
            ("Remboursement par virement", 0, 0, 100),
        ],
    }
    assert (statement.balance, statement.coming) == (120, 120)
    assert load_statement(app, arthur, with_family=False).balance == 0
    assert check_statements_agree(app)


def test_a_bounced_cheque_is_owed_again_and_a_mistaken_payment_leaves_no_line(
    app: Application, club: FamilyClub
) -> None:
    nina = club.add("Nina Costa")
    for amount, ending in ((15, None), (150, PaymentReversal.BOUNCED)):
        (row,) = app.dues.payments(ids=[pay(app, nina, amount, method=PaymentMethod.CHEQUE)])
        app.dues.cancel_payment(CancelPayment(id=row.id, version=row.version, reason="Motif", ending=ending))

    assert list_lines(load_statement(app, nina))[2026][1:] == [
        ("Paiement par chèque", 0, 150, 0),
        ("Impayé : Paiement par chèque", 0, -150, 0),
    ]
    assert load_statement(app, nina).balance == 150


def test_a_corrected_amount_reads_as_if_it_had_been_right_and_gives_no_reason(
    app: Application, club: FamilyClub
) -> None:
    nina = club.add("Nina Costa")
    club.go_to(FEBRUARY)
    correction = SaveEnrolment(party_ids=(nina,), year=2026, amount=Decimal(90), reason="Chômage", is_mistake=True)
    app.dues.save_enrolment(correction)

    assert list_lines(load_statement(app, nina)) == {2026: [("Cotisation · Nina Costa", 90, 0, 0)]}


def test_held_cheques_leave_nothing_to_pay_as_on_the_other_screens(app: Application, club: FamilyClub) -> None:
    nina = club.add("Nina Costa")
    cheques = (Cheque(Decimal(50), "1"), Cheque(Decimal(100), "2", FEBRUARY))
    app.dues.receive_payment(
        RecordPayment(
            party_id=nina, paid_on=app.today, amount=Decimal(150), method=PaymentMethod.CHEQUE, cheques=cheques
        )
    )

    statement = load_statement(app, nina)

    assert (statement.balance, statement.held) == (0, 100)
    held_line = ("Paiement par chèque n° 2, à encaisser à partir du 05/02/2027", 0, 100, 0)
    assert list_lines(statement)[2026][-1] == held_line
    check_statements_agree(app)

    lower_due(app, nina, 70, is_refunded=False)
    check_statements_agree(app)


def test_a_held_cheque_is_no_credit_when_other_money_has_paid_its_due(app: Application, club: FamilyClub) -> None:
    nina = club.add("Nina Costa")
    pay(app, nina, 150, method=PaymentMethod.CHEQUE, deposit_from=FEBRUARY)
    pay(app, nina, 40, is_another=True)

    statement = load_statement(app, nina)

    assert (statement.balance, statement.held) == (0, 110)
    check_statements_agree(app)


def test_a_credit_and_a_refunded_place_count_in_the_balance(app: Application, club: FamilyClub) -> None:
    nina = club.add("Nina Costa")
    pay(app, nina, 180, keep_credit=True)
    (place,) = add_places(app, {nina: 18})
    event_tickets.pay(app, place, 18)
    app.events.cancel_registration(place.id)
    event_tickets.refund(app, place, 18)

    statement = load_statement(app, nina)

    assert [(section.year, section.paid, section.refunded) for section in statement.sections] == [
        (2026, 168, 18),
        (None, 30, 0),
    ]
    assert (statement.balance, statement.credit) == (-30, 30)


def test_a_separated_parent_gets_only_his_child_and_none_of_the_others_cheque(
    app: Application, club: FamilyClub
) -> None:
    tom, zoe = add_separated_family(club)
    shares = {app.dues.member_dues(zoe)[0].id: Decimal(150), app.dues.member_dues(tom)[0].id: Decimal(40)}
    pay(app, zoe, 190, method=PaymentMethod.CHEQUE, cheque_number="4410021", allocation=shares)

    queue_statement(app, tom)

    (email,) = send_emails(app)
    assert email.address == "yves@example.org"
    assert "Tom Roy" in email.text
    assert not [word for word in ("Zoé", "Gay", "4410021", "190") if word in email.text]
    assert [load_statement(app, child).balance for child in (tom, zoe)] == [110, 0]


def test_a_cheque_for_both_homes_is_whole_on_its_payers_papers_and_hidden_on_the_others(
    app: Application, club: FamilyClub
) -> None:
    tom, zoe = add_separated_family(club)
    shares = {app.dues.member_dues(child)[0].id: Decimal(150) for child in (tom, zoe)}
    pay(app, zoe, 300, method=PaymentMethod.CHEQUE, cheque_number="4410021", allocation=shares)

    letters = app.dues_letters.prepare_certificates(2026, [tom, zoe])
    of_tom, of_zoe = (read_letter_texts(letters, child)[0] for child in (tom, zoe))

    assert ("Paiement par chèque n° 4410021 (sur 300,00 €)", 0, 150, 0) in list_lines(load_statement(app, zoe))[2026]
    assert "4410021" in of_zoe
    assert "par une autre personne" in of_tom
    assert not [word for word in ("4410021", "300,00") if word in of_tom]


def test_a_due_shared_by_two_homes_names_only_each_parents_child(app: Application, club: FamilyClub) -> None:
    tom, zoe = add_separated_family(club, "Famille")

    assert list_lines(load_statement(app, tom)) == {2026: [("Cotisation · Tom Roy", 60, 0, 0)]}
    assert list_lines(load_statement(app, zoe)) == {2026: [("Cotisation · Zoé Roy", 60, 0, 0)]}


def test_a_parents_own_dues_do_not_go_to_the_address_on_his_childs_record(app: Application, club: FamilyClub) -> None:
    father = club.add("Yves Roy", street="1 rue Haute")
    tom = club.add("Tom Roy", email="maman@example.org", **CHILD)
    app.members.set_guardian(tom, father)

    (addressee,) = app.service(AccountStatementService).prepare_letter(tom).addressees

    assert (addressee.party_id, addressee.email, addressee.channel) == (father, "", Channel.PAPER)
    assert "1 RUE HAUTE" in " ".join(addressee.address_lines).upper()


@pytest.mark.parametrize("is_opened_on_guardian", [False, True])
@pytest.mark.parametrize("has_one_home", [True, False])
def test_a_guardian_without_an_address_gets_the_statement_at_the_one_home_of_her_children(
    app: Application, club: FamilyClub, is_opened_on_guardian: bool, has_one_home: bool
) -> None:
    tom = club.add("Tom Roy", street="1 rue Haute", **CHILD)
    zoe = club.add("Zoé Roy", relative=tom, street="1 rue Haute" if has_one_home else "9 rue Basse", **CHILD)
    mother = app.members.set_guardian(tom, NewGuardian(first_name="Anne", last_name="Gay", email="anne@example.org"))
    app.members.set_guardian(zoe, mother)

    letters = app.service(AccountStatementService).prepare_letter(mother if is_opened_on_guardian else tom)

    (addressee,) = letters.addressees
    assert (addressee.party_id, addressee.email) == (mother, "anne@example.org")
    assert ("ANNE GAY 1 RUE HAUTE 63000" in read_letter_texts(letters, mother)[0].upper()) is has_one_home
    assert bool(addressee.address_lines) is has_one_home


def test_adults_of_one_household_share_a_statement_only_at_one_address(app: Application, club: FamilyClub) -> None:
    paul = club.add("Paul Roy", street="1 rue Haute")
    marie = club.add("Marie Roy", relative=paul, street="1 rue Haute")
    luc = club.add("Luc Roy", relative=paul, street="9 rue Basse")

    assert load_statement(app, paul).names.keys() == {paul, marie}
    assert load_statement(app, luc).names.keys() == {luc}


@pytest.mark.parametrize(("change", "count"), [("nothing", 1), ("payment", 0), ("guardian", 0)])
def test_a_queued_statement_is_stopped_if_a_siblings_money_or_guardian_changes(
    app: Application, club: FamilyClub, change: str, count: int
) -> None:
    lucie, arthur = club.add_siblings()
    mother = app.members.set_guardian(lucie, NewGuardian(first_name="Anne", last_name="Gay", email="anne@example.org"))
    app.members.set_guardian(arthur, mother)
    queue_statement(app, lucie)

    if change == "payment":
        pay(app, arthur, 10)
    elif change == "guardian":
        app.members.set_guardian(arthur, NewGuardian(first_name="Yves", last_name="Roy", email="yves@example.org"))

    assert len(send_emails(app)) == count


def test_a_member_without_any_address_can_be_handed_her_statement(app: Application, club: FamilyClub) -> None:
    nina = club.add("Nina Costa", street="", postcode="", city="")
    pay(app, nina, 100)
    pdf = BytesIO()

    app.service(AccountStatementService).write_pdf(nina, pdf)

    (page,) = texts(pdf.getvalue())
    assert flat("Saison 2026-2027") in flat(page)
    assert flat("Reste 50,00 € à payer") in flat(page)


def test_the_statement_of_an_unknown_party_is_refused(app: Application, club: FamilyClub) -> None:
    with pytest.raises(NotFoundError):
        load_statement(app, 999)


def test_the_command_shows_and_prints_the_balance_of_the_list_of_debts(run: Run, demo: Path, tmp_path: Path) -> None:
    debts = json.loads(run("--db", demo, "debts", "--json").out)
    number = debts[0]["number"]
    command = ("--db", demo, "dues", "statement", number)

    statement = json.loads(run(*command, "--json").out)

    owed = sum(Decimal(str(debt["balance"])) for debt in debts if debt["number"] == number)
    assert Decimal(str(statement["balance"])) == owed
    assert "Total" in run(*command).out
    assert run(*command, tmp_path / "releve.pdf").code == 0
    assert flat("Relevé de votre compte") in flat(texts((tmp_path / "releve.pdf").read_bytes())[0])
    assert run(*command, tmp_path / "envoi.pdf", "--send").code == 0
    assert run("--db", demo, "dues", "statement", "99999").code == 1


def test_a_statement_can_be_posted_to_a_guardian_at_her_childrens_address(app: Application, club: FamilyClub) -> None:
    lucie, arthur = club.add_siblings()
    mother = app.members.set_guardian(lucie, NewGuardian(first_name="Anne", last_name="Gay", email="anne@example.org"))
    app.members.set_guardian(arthur, mother)
    letters = app.service(AccountStatementService).prepare_letter(lucie)

    app.outbox.mark_sent(queue_mailing(app, letters, {mother: (Channel.PAPER,)}, enclosures=()))

    with app.store.read() as unit:
        assert unit.session.scalars(select(Message.sent_on)).all() == [app.today]


def test_a_statement_names_the_other_parent_who_paid(app: Application, club: FamilyClub) -> None:
    tom, _zoe = add_separated_family(club)
    pay(app, tom, 50, method=PaymentMethod.TRANSFER, payer_name="Anne Gay")
    pay(app, tom, 30, method=PaymentMethod.CASH)

    labels = [label for label, _asked, paid, _refunded in list_lines(load_statement(app, tom))[2026] if paid]

    assert labels == ["Paiement d’Anne Gay par virement", "Paiement en espèces"]
