"""A file of tickets that is read as a statement: what its lines say, and whose places they pay."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from pathlib import Path

import pytest
from sqlalchemy import select

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import UserError
from secretariat.db.attachments import store_attachment
from secretariat.features.bank.rows import ReconciliationLineRow
from secretariat.features.bank.service import BankService
from secretariat.features.events.commands.events import RegisterParticipant
from secretariat.features.ledger.bank_models import BankStatement
from secretariat.features.ledger.rules.kinds import AccountKind, CategoryKey
from secretariat.features.ledger.rules.periods import AccountingPeriod
from tests.helpers.services.accounting_sample import files_in, set_clock_date
from tests.helpers.services.privacy_sample import GUEST, find_person, find_values_in_tables
from tests.helpers.services.tickets_sample import (
    HELLOASSO,
    build_list_import,
    encode_lines,
    prepare_workshop,
    registrations_by_name,
    ticket,
)

pytestmark = pytest.mark.gate

NADIA = "nadia@cobalt.example"
ORDER = (
    ticket(6, "Nadia Nasri", NADIA, number=61, meal="sans gluten"),
    ticket(6, "Céline Weber", NADIA, number=62, payer="Nadia Nasri"),
)


def banked(app: Application, *lines: str, headers: str = HELLOASSO) -> list[ReconciliationLineRow]:
    app.service(BankService).import_file(encode_lines(headers, *lines), file_name="billets.csv")
    return sorted(app.service(BankService).unmatched_lines(), key=lambda match_row: match_row.id)


def load_online_balance(app: Application) -> Decimal:
    (online,) = (account for account in app.ledger.accounts() if account.kind is AccountKind.ONLINE)
    return online.balance


def proposed_names(line: ReconciliationLineRow) -> list[str]:
    """List whose places or recorded payments a line is proposed for."""
    return [share.name for proposal in line.proposals for share in proposal.shares if not share.counterpart]


@pytest.mark.parametrize("question", ["Repas", "Informations", "Nature du régime"])
def test_what_a_form_asked_is_in_no_text_of_the_accounts(app: Application, question: str) -> None:
    prepare_workshop(app)
    text = banked(app, *ORDER, headers=HELLOASSO.replace("Repas", question))[0].line.text
    assert [word in text for word in ("gluten", "http", "Adhérent", "billet 61")] == [False, False, True, True]


def test_each_ticket_is_matched_by_its_number_and_once(app: Application) -> None:
    event_id = prepare_workshop(app)
    app.tickets.import_participants(build_list_import(event_id, HELLOASSO, *ORDER))
    (twice,) = banked(app, *ORDER, ORDER[0])
    assert not twice.is_certain
    assert (
        [row.paid for row in registrations_by_name(app, event_id).values()],
        proposed_names(*app.service(BankService).unmatched_lines()),
    ) == ([45, 45], [])


def test_a_ticket_that_the_site_refunds_leaves_its_place(app: Application) -> None:
    event_id = prepare_workshop(app)
    app.tickets.import_participants(build_list_import(event_id, HELLOASSO, *ORDER))
    assert banked(app, *ORDER) == []
    later = (ORDER[0].replace("Validé", "Remboursé"), ORDER[1])
    app.tickets.import_participants(build_list_import(event_id, HELLOASSO, *later))
    assert banked(app, *later) == []
    row = registrations_by_name(app, event_id)["Nadia Nasri"]
    assert (row.paid, load_online_balance(app)) == (0, 45)


def test_an_unknown_ticket_pays_neither_dues_nor_the_place_of_who_ordered_it_for_another(app: Application) -> None:
    event_id = prepare_workshop(app)
    app.events.register(RegisterParticipant(event_id=event_id, name="Nadia Nasri", email=NADIA))
    row = registrations_by_name(app, event_id)["Nadia Nasri"]
    own, other = banked(app, *(line.replace("45,00", f"{row.price:.0f},00") for line in ORDER))
    assert (
        proposed_names(own)[0],
        proposed_names(other),
        other.proposals[0].shares[0].category_key,
    ) == ("Nadia Nasri", [], CategoryKey.EVENTS)


def test_who_bought_a_ticket_is_not_offered_as_a_member(app: Application) -> None:
    prepare_workshop(app)
    banked(app, ticket(5, "Ulysse Perrot", "u@mairie.example", tariff="Non adhérent"))
    assert app.service(BankService).detail().accounts[0].unknown_payer_lines == []


def test_a_line_above_its_ticket_is_pointed_out_and_leaves_nothing_to_give_back(app: Application) -> None:
    event_id = prepare_workshop(app)
    app.tickets.import_participants(build_list_import(event_id, HELLOASSO, ORDER[0]))
    result = app.service(BankService).import_file(encode_lines(HELLOASSO, ORDER[0].replace("45,00", "55,00")))
    assert ("10,00" in result.order_notes[0], load_online_balance(app)) == (True, 55)
    assert registrations_by_name(app, event_id)["Nadia Nasri"].paid == 45


def as_formerly_kept(app: Application, *lines: str) -> None:
    with app.store.write("Sample") as unit:
        digest = store_attachment(
            unit.session, encode_lines(HELLOASSO, *lines), file_name="billets.csv", media_type="text/csv"
        )
        unit.session.scalars(select(BankStatement)).one().digest = digest


def test_the_file_of_a_site_is_neither_kept_nor_given_to_the_accountant(app: Application, tmp_path: Path) -> None:
    prepare_workshop(app)
    banked(app, *ORDER)
    assert not find_values_in_tables(app, ("gluten",))
    as_formerly_kept(app, *ORDER)
    app.closing.export_archive(tmp_path / "a.zip", AccountingPeriod(date(2027, 1, 1), date(2027, 12, 31)))
    assert [name for name, held in files_in(tmp_path / "a.zip").items() if b"gluten" in held] == []


def test_a_question_of_an_older_form_is_in_no_text_either(app: Application) -> None:
    prepare_workshop(app)
    headers = "Numéro;Formule;Montant adhésion;Nom;Prénom;Date;Email;Champ additionnel: Informations"
    (line,) = banked(app, f"1;Annuelle;45,00;Nasri;Nadia;27/05/2027;{NADIA};sans gluten", headers=headers)
    assert line.line.text == "Annuelle"


@pytest.mark.parametrize("more", [{}, {"status": "Annulé"}, {"payer": "Pim Zwolle"}])
def test_who_is_made_anonymous_is_in_no_file_of_a_site(
    app: Application, clock: FixedClock, more: dict[str, str]
) -> None:
    """An order that was cancelled is in the file, and on no line."""
    app.tickets.import_participants(
        build_list_import(prepare_workshop(app), HELLOASSO, ticket(1, GUEST, "od@ailleurs.example", meal="casher"))
    )
    lines = (*ORDER, ticket(1, GUEST, "od@ailleurs.example", meal="casher", **more))
    banked(app, *lines)
    as_formerly_kept(app, *lines)
    set_clock_date(clock, date(2027, 7, 1))
    app.anonymise([find_person(app, GUEST).id])
    assert not find_values_in_tables(app, ("Ombeline", "Dratzkow", "od@ailleurs", "casher"))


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
    event_id = prepare_workshop(app)
    sold = ticket(7, "Karim Khelifi", "karim@courriel.example", price, **more)
    app.tickets.import_participants(build_list_import(event_id, HELLOASSO, ORDER[0], sold))
    assert (banked(app, ORDER[0], sold), load_online_balance(app)) == ([], 45 + paid)
    assert (banked(app, ORDER[0], sold.replace("Validé", "Remboursé")), load_online_balance(app)) == ([], 45)


def test_a_ticket_that_was_read_without_its_code_does_not_come_twice(app: Application) -> None:
    prepare_workshop(app)
    banked(app, ticket(6, "Nadia Nasri", NADIA))
    lines = banked(app, ticket(6, "Nadia Nasri", NADIA, promo="15,00"))
    assert [match_row.line.amount for match_row in lines] == [45]
    assert banked(app, ticket(6, "Nadia Nasri", NADIA, promo="15,00", status="Remboursé"))[-1].line.amount == -45


def test_a_line_below_its_ticket_corrects_its_payment_with_a_notice(app: Application) -> None:
    app.tickets.import_participants(build_list_import(prepare_workshop(app), HELLOASSO, ORDER[0]))
    result = app.service(BankService).import_file(encode_lines(HELLOASSO, ORDER[0].replace("45,00", "35,00")))
    assert ("corrigé" in result.order_notes[0], load_online_balance(app)) == (True, 35)


def test_a_place_that_a_code_made_free_brings_nothing(app: Application) -> None:
    prepare_workshop(app)
    lines = banked(app, ticket(6, "Nadia Nasri", NADIA, promo="45,00"), ticket(5, "Luc Roy", "l@roy.example", "90,00"))
    assert sum(match_row.line.amount for match_row in lines) == 90


@pytest.mark.parametrize("step", [1, -1])
def test_an_order_does_not_come_once_by_its_tickets_and_again_by_its_payment(app: Application, step: int) -> None:
    prepare_workshop(app)
    headers = "Référence commande;Référence paiement;Montant total;Date du paiement;Nom payeur;Email payeur"
    first, second = ((HELLOASSO, *ORDER), (headers, f"6;77;90,00;27/05/2027 14:25;Nasri;{NADIA}"))[::step]
    banked(app, *first[1:], headers=first[0])
    with pytest.raises(UserError, match="commande en ligne 6 "):
        banked(app, *second[1:], headers=second[0])
    assert sum(match_row.line.amount for match_row in app.service(BankService).unmatched_lines()) == 90


def test_a_form_that_asks_another_question_brings_its_new_orders_only(app: Application) -> None:
    prepare_workshop(app)
    banked(app, *ORDER)
    later = (*ORDER, ticket(7, "Luc Roy", NADIA, "90,00"))
    assert len(banked(app, *later, headers=HELLOASSO.replace("Repas", "Bus"))) == 3
