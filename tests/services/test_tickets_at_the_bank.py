"""A file of tickets that is read as a statement: what its lines say, and whose places they pay."""

from __future__ import annotations

from datetime import date
from pathlib import Path

import pytest
from sqlalchemy import select

from secretariat.application import Application
from secretariat.bank.records import BankStatement
from secretariat.bank.rows import MatchRow
from secretariat.base.clock import FixedClock
from secretariat.base.errors import Refusal
from secretariat.books.rules.periods import Span
from secretariat.events.commands import Register
from secretariat.store.attachments import keep
from tests.services.bank_sample import take
from tests.services.books_sample import files_in, go_to
from tests.services.privacy_sample import GUEST, known, left_in_tables
from tests.services.tickets_sample import HELLOASSO, content, of_file, people, ticket, workshop

NADIA = "nadia@cobalt.example"
ORDER = (
    ticket(6, "Nadia Nasri", NADIA, number=61, meal="sans gluten"),
    ticket(6, "Céline Weber", NADIA, number=62, payer="Nadia Nasri"),
)


def banked(app: Application, *lines: str, headers: str = HELLOASSO) -> list[MatchRow]:
    app.bank.import_file(content(headers, *lines), file_name="billets.csv")
    return sorted(app.bank.waiting(), key=lambda each: each.id)


def places(line: MatchRow) -> list[int | None]:
    return [share.registration_id for each in line.proposals for share in each.shares]


@pytest.mark.parametrize("question", ["Repas", "Informations", "Nature du régime"])
def test_what_a_form_asked_is_in_no_text_of_the_accounts(app: Application, question: str) -> None:
    workshop(app)
    text = banked(app, *ORDER, headers=HELLOASSO.replace("Repas", question))[0].line.text
    assert [word in text for word in ("gluten", "http", "Adhérent", "billet 61")] == [False, False, True, True]


def test_each_ticket_is_certain_by_its_number_and_once(app: Application) -> None:
    event_id = workshop(app)
    app.tickets.take_list(of_file(event_id, HELLOASSO, *ORDER))
    *lines, twice = banked(app, *ORDER, ORDER[0])
    rows = people(app, event_id)
    assert [places(each) for each in lines] == [[rows["Nadia Nasri"].id], [rows["Céline Weber"].id]]
    assert [each.is_certain for each in (*lines, twice)] == [True, True, False]
    for each in lines:
        take(app, each)
    assert ([row.paid for row in people(app, event_id).values()], places(*app.bank.waiting())) == ([45, 45], [None])


def test_a_ticket_that_the_site_refunds_leaves_its_place(app: Application) -> None:
    event_id = workshop(app)
    app.tickets.take_list(of_file(event_id, HELLOASSO, *ORDER))
    for each in banked(app, *ORDER):
        take(app, each)
    later = (ORDER[0].replace("Validé", "Remboursé"), ORDER[1])
    app.tickets.take_list(of_file(event_id, HELLOASSO, *later))
    take(app, *banked(app, *later))
    row = people(app, event_id)["Nadia Nasri"]
    assert (row.paid, len(row.moneys)) == (0, 4)


def test_an_unknown_ticket_pays_neither_dues_nor_the_place_of_who_ordered_it_for_another(app: Application) -> None:
    event_id = workshop(app)
    app.events.register(Register(event_id=event_id, name="Nadia Nasri", email=NADIA))
    row = people(app, event_id)["Nadia Nasri"]
    own, other = banked(app, *(each.replace("45,00", f"{row.price:.0f},00") for each in ORDER))
    assert (places(own)[0], places(other), other.proposals[0].shares[0].party_id) == (row.id, [None], None)


def test_who_bought_a_ticket_is_not_offered_as_a_member(app: Application) -> None:
    workshop(app)
    banked(app, ticket(5, "Ulysse Perrot", "u@mairie.example", tariff="Non adhérent"))
    assert app.bank.sheet().accounts[0].strangers == []


def test_a_line_above_its_ticket_is_asked_about_and_leaves_nothing_to_give_back(app: Application) -> None:
    event_id = workshop(app)
    app.tickets.take_list(of_file(event_id, HELLOASSO, ORDER[0]))
    (line,) = banked(app, ORDER[0].replace("45,00", "55,00"))
    assert (line.is_certain, line.proposals[0].clues[-1].verdict) == (False, "against")
    take(app, line)
    assert people(app, event_id)["Nadia Nasri"].paid == 45


def as_formerly_kept(app: Application, *lines: str) -> None:
    with app.store.write("Sample") as unit:
        digest = keep(unit.session, content(HELLOASSO, *lines), file_name="billets.csv", media_type="text/csv")
        unit.session.scalars(select(BankStatement)).one().digest = digest


def test_the_file_of_a_site_is_neither_kept_nor_given_to_the_accountant(app: Application, tmp_path: Path) -> None:
    workshop(app)
    banked(app, *ORDER)
    assert not left_in_tables(app, ("gluten",))
    as_formerly_kept(app, *ORDER)
    app.books.make_file(tmp_path / "a.zip", Span(date(2027, 1, 1), date(2027, 12, 31)))
    assert [name for name, held in files_in(tmp_path / "a.zip").items() if b"gluten" in held] == []


def test_a_question_of_an_older_form_is_in_no_text_either(app: Application) -> None:
    workshop(app)
    headers = "Numéro;Formule;Montant adhésion;Nom;Prénom;Date;Email;Champ additionnel: Informations"
    (line,) = banked(app, f"1;Annuelle;45,00;Nasri;Nadia;27/05/2027;{NADIA};sans gluten", headers=headers)
    assert line.line.text == "Annuelle"


@pytest.mark.parametrize("more", [{}, {"status": "Annulé"}, {"payer": "Pim Zwolle"}])
def test_who_is_made_anonymous_is_in_no_file_of_a_site(
    app: Application, clock: FixedClock, more: dict[str, str]
) -> None:
    """An order that was cancelled is in the file, and on no line."""
    app.tickets.take_list(of_file(workshop(app), HELLOASSO, ticket(1, GUEST, "od@ailleurs.example", meal="casher")))
    lines = (*ORDER, ticket(1, GUEST, "od@ailleurs.example", meal="casher", **more))
    banked(app, *lines)
    as_formerly_kept(app, *lines)
    go_to(clock, date(2027, 7, 1))
    app.anonymise([known(app, GUEST).id])
    assert not left_in_tables(app, ("Ombeline", "Dratzkow", "od@ailleurs", "casher"))


@pytest.mark.parametrize(
    ("price", "more", "paid"),
    [
        ("45,00", {"promo": "15,00"}, 30),
        ("45,00", {"promo": "15,00", "lunch": "18,00"}, 48),
        ("30,00", {"promo": "15,00", "tariff": "Étudiant"}, 15),
        ("45,00", {"promo": "-15,00"}, 30),
        ("45,00", {"lunch": "-10,00"}, 35),
    ],
)
def test_a_line_is_what_was_paid_for_its_ticket(app: Application, price: str, more: dict[str, str], paid: int) -> None:
    """With its options, less its promo code, which is taken off once; and so is its refund."""
    event_id, sold = workshop(app), ticket(7, "Karim Khelifi", "karim@courriel.example", price, **more)
    app.tickets.take_list(of_file(event_id, HELLOASSO, ORDER[0], sold))
    lines = banked(app, ORDER[0], sold)
    assert [(each.line.amount, each.is_certain) for each in lines] == [(45, True), (paid, True)]
    assert banked(app, ORDER[0], sold.replace("Validé", "Remboursé"))[-1].line.amount == -paid


def test_a_ticket_that_was_read_without_its_code_does_not_come_twice(app: Application) -> None:
    workshop(app)
    banked(app, ticket(6, "Nadia Nasri", NADIA))
    lines = banked(app, ticket(6, "Nadia Nasri", NADIA, promo="15,00"))
    assert [each.line.amount for each in lines] == [45]
    assert banked(app, ticket(6, "Nadia Nasri", NADIA, promo="15,00", status="Remboursé"))[-1].line.amount == -45


def test_a_line_below_its_ticket_is_not_certain(app: Application) -> None:
    app.tickets.take_list(of_file(workshop(app), HELLOASSO, ORDER[0]))
    (line,) = banked(app, ORDER[0].replace("45,00", "35,00"))
    assert (line.is_certain, line.proposals[0].clues[-1].verdict) == (False, "against")


def test_a_place_that_a_code_made_free_brings_nothing(app: Application) -> None:
    workshop(app)
    lines = banked(app, ticket(6, "Nadia Nasri", NADIA, promo="45,00"), ticket(5, "Luc Roy", "l@roy.example", "90,00"))
    assert sum(each.line.amount for each in lines) == 90


@pytest.mark.parametrize("step", [1, -1])
def test_an_order_does_not_come_once_by_its_tickets_and_again_by_its_payment(app: Application, step: int) -> None:
    workshop(app)
    headers = "Référence commande;Référence paiement;Montant total;Date du paiement;Nom payeur;Email payeur"
    first, second = ((HELLOASSO, *ORDER), (headers, f"6;77;90,00;27/05/2027 14:25;Nasri;{NADIA}"))[::step]
    banked(app, *first[1:], headers=first[0])
    with pytest.raises(Refusal, match="commande 6 "):
        banked(app, *second[1:], headers=second[0])
    assert sum(each.line.amount for each in app.bank.waiting()) == 90


def test_a_form_that_asks_another_question_brings_its_new_orders_only(app: Application) -> None:
    workshop(app)
    banked(app, *ORDER)
    later = (*ORDER, ticket(7, "Luc Roy", NADIA, "90,00"))
    assert len(banked(app, *later, headers=HELLOASSO.replace("Repas", "Bus"))) == 3
