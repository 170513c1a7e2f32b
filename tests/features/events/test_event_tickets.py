"""Test registrations: correcting a name, ticket types, payments, and matching them with bank lines."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from typing import Any

import pytest

from secretariat.application import Application
from secretariat.core.errors import DuplicatePaymentError, ValidationError
from secretariat.features.bank.rules.proposals import MatchProof
from secretariat.features.bank.service import BankService
from secretariat.features.closing.rules.errors import PeriodLockedError
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.events.commands.events import RegisterParticipant
from secretariat.features.events.commands.tickets import (
    EditRegistration,
    ImportParticipants,
    RenameReason,
    SetTicketTypes,
)
from secretariat.features.events.letter_templates import REGISTRATION, REMINDER
from secretariat.features.events.rows.events import RegistrationRow
from secretariat.features.events.rules.participant_import.plan_types import ParticipantImportAnswers
from secretariat.features.events.rules.tickets import TicketChoice
from secretariat.features.events.service.tickets import NoOverpaymentError
from secretariat.features.ledger.queries.entries import load_entries
from secretariat.features.ledger.rows.book import ReceivableFilter
from secretariat.features.ledger.rules.kinds import AccountingBasis
from tests.helpers.services.bank_sample import accept_first_proposals, import_bank_lines
from tests.helpers.services.event_tickets import again, listed, pay, refund
from tests.helpers.services.tickets_sample import (
    HELLOASSO,
    TWELVE_TICKETS,
    ask_guest_price,
    build_list_import,
    encode_lines,
    prepare_workshop,
    registrations_by_name,
)
from tests.helpers.tables import assert_undoable

pytestmark = pytest.mark.both_databases
TICKET_TYPES = (TicketChoice("Déjeuner", Decimal(18)), TicketChoice("Étudiant", Decimal(10), is_ticket_type=True))


def edit(app: Application, row: RegistrationRow, **changes: Any) -> RegistrationRow:
    shown = {"name": row.name, "organisation_name": row.organisation_name, "email": row.email}
    app.tickets.edit_registration(EditRegistration(registration_id=row.id, version=row.version, **shown | changes))
    return again(app, row)


def list_invalid_fields(call: Any) -> list[str]:
    with pytest.raises(ValidationError) as error:
        call()
    return list(error.value.errors)


def test_correcting_a_guests_name_links_the_registration_to_the_member(app: Application) -> None:
    event_id = prepare_workshop(app)
    app.events.register(RegisterParticipant(event_id=event_id, name="Nadya Nasry"))
    (row,) = app.events.registrations(event_id)
    corrected = assert_undoable(app, lambda: edit(app, row, name="nadia nasri"))
    assert row.price == 90
    assert (corrected.name, corrected.organisation_name, corrected.price) == ("Nadia Nasri", "Cobalt Sécurité", 45)
    assert corrected.person_id is not None


def test_renaming_a_known_participant_corrects_her_record_or_replaces_her_according_to_the_reason(
    app: Application,
) -> None:
    _event_id, row = listed(app, "Nadia Nasri\nSophie Évrard")
    assert list_invalid_fields(lambda: edit(app, row, name="Nadia Nasry")) == ["renaming"]

    # A misspelt name is corrected in the directory too.
    respelt = edit(app, row, name="Nadia Nasry", renaming=RenameReason.MISSPELT)
    assert respelt.person_id == row.person_id
    assert [person.person_id for person in app.events.search_people("nadia nasry")] == [row.person_id]

    # She can be replaced, but not by somebody who is already registered.
    twice = {"name": "Sophie Évrard", "organisation_name": "", "renaming": RenameReason.REPLACED}
    assert list_invalid_fields(lambda: edit(app, respelt, **twice)) == ["name"]
    other = edit(app, respelt, name="Céline Weber", renaming=RenameReason.REPLACED)
    assert other.person_id != row.person_id
    assert other.email == "celine@cobalt.example"
    assert other.price == 45
    assert app.events.search_people("nadia")[0].name == "Nadia Nasry", "who was replaced keeps her record"


@pytest.mark.parametrize(
    "wrong",
    [{"name": "12"}, {"email": "x@"}, {"price": Decimal(-1)}, {"price": Decimal("0.001")}],
    ids=["name without a letter", "incomplete address", "negative price", "fraction of a cent"],
)
def test_an_invalid_edit_of_a_registration_is_refused_at_its_field(app: Application, wrong: dict[str, Any]) -> None:
    _event_id, row = listed(app, "Céline Weber")
    assert list_invalid_fields(lambda: edit(app, row, **wrong)) == list(wrong)


def test_a_tariff_replaces_the_price_and_an_option_adds_to_it(app: Application) -> None:
    event_id, row = listed(app, "Paul Martin")
    command = SetTicketTypes(event_id=event_id, ticket_choices=TICKET_TYPES, late_pay_as_guests=True)
    assert_undoable(app, lambda: app.tickets.set_ticket_types(command))
    assert app.events.detail(event_id).ticket_choices == TICKET_TYPES
    assert again(app, row).price == 90
    assert edit(app, row, ticket_type="Étudiant", options={"Déjeuner": "Oui"}).price == 10 + 18

    # An imported list names the tariffs and options too, whatever their case and accents.
    cells = "Nom\tTarif\tDEJEUNER\nZoé Lenoir\tetudiant\tnon\nNadia Nasri\t\toui"
    app.tickets.import_participants(ImportParticipants(event_id=event_id, text=cells))
    assert {name: registration.price for name, registration in registrations_by_name(app, event_id).items()} == {
        "Paul Martin": 10 + 18,
        "Zoé Lenoir": 10,
        "Nadia Nasri": 45 + 18,
    }


@pytest.mark.parametrize(
    ("invalid_type", "field"),
    [
        (TicketChoice("déjeuner"), "name_2"),
        (TicketChoice("", Decimal(1)), "name_2"),
        (TicketChoice("A", Decimal(-1)), "price_2"),
    ],
)
def test_a_duplicate_unnamed_or_negative_ticket_type_is_rejected(invalid_type: TicketChoice, field: str) -> None:
    with pytest.raises(ValidationError) as error:
        SetTicketTypes(event_id=1, ticket_choices=(*TICKET_TYPES, invalid_type), late_pay_as_guests=True)
    assert list(error.value.errors) == [field]


@pytest.mark.parametrize(("late_pay_as_guests", "price"), [(True, 90), (False, 45)])
def test_a_member_who_is_late_pays_as_a_guest_if_so_decided(
    app: Application, late_pay_as_guests: bool, price: int
) -> None:
    event_id = prepare_workshop(app)
    app.tickets.set_ticket_types(
        SetTicketTypes(event_id=event_id, ticket_choices=(), late_pay_as_guests=late_pay_as_guests)
    )
    placed = app.events.register(RegisterParticipant(event_id=event_id, name="Atelier Brume"))
    assert placed.is_late == late_pay_as_guests
    assert app.events.registrations(event_id)[0].price == price


def test_paying_refunding_and_keeping_ticket_money_leaves_dues_unchanged(app: Application) -> None:
    _event_id, row = listed(app, "Pauline Quéré")
    debts = app.dues.debts()
    assert pay(app, row, 50).left == 40
    assert app.events.check_in(row.id).left == 40

    # Once she has withdrawn, she is owed what she paid and no more.
    app.events.cancel_registration(row.id)
    assert again(app, row).left == -50
    assert list_invalid_fields(lambda: refund(app, row, 60)) == ["amount"]
    assert list_invalid_fields(lambda: pay(app, row, 0)) == ["amount"]
    assert list_invalid_fields(lambda: pay(app, row, 5, paid_on=date(2027, 6, 2))) == ["paid_on"]
    back = refund(app, row, 30)

    # The association keeps the rest, once.
    assert_undoable(app, lambda: app.tickets.keep_overpaid(row.id))
    assert back.left == -20
    assert again(app, row).left == 0
    assert again(app, row).paid == 20
    with pytest.raises(NoOverpaymentError):
        app.tickets.keep_overpaid(row.id)

    # Deleting the refund makes it owed again.
    assert_undoable(app, lambda: app.tickets.delete_payment(back.payments[-1].id))
    assert again(app, row).left == -30
    assert app.dues.debts() == debts


def import_helloasso_payment(app: Application, order: str) -> None:
    headers = "Type de campagne;Référence commande;Date de la commande;Statut de la commande;Email payeur;Montant tarif"
    app.service(BankService).import_file(encode_lines(headers, order), file_name="paiements.csv")


def assert_each_place_is_paid_once_after_importing(app: Application, event_id: int, *tickets: str) -> None:
    import_plan = app.tickets.import_participants(build_list_import(event_id, HELLOASSO, *tickets)).plan
    assert {step.left for step in import_plan.steps} == {0}
    assert {(row.left, len(row.payments)) for row in app.events.registrations(event_id)} == {(0, 1)}


def test_a_helloasso_order_then_its_bank_line_make_one_payment(app: Application) -> None:
    event_id = prepare_workshop(app)
    nadia_and_celine = TWELVE_TICKETS[5:7]
    app.tickets.import_participants(build_list_import(event_id, HELLOASSO, *nadia_and_celine))

    import_helloasso_payment(app, "Billetterie;6;27/05/2027;Validé;nadia@cobalt.example;108,00")

    assert app.service(BankService).unmatched_lines() == ()
    assert_each_place_is_paid_once_after_importing(app, event_id, *nadia_and_celine)


def test_a_bank_line_then_its_helloasso_order_make_one_payment(app: Application) -> None:
    event_id = prepare_workshop(app)
    zoe = TWELVE_TICKETS[8]
    app.events.register(RegisterParticipant(event_id=event_id, name="Zoé Lenoir", email="zoe@courriel.example"))
    edit(app, registrations_by_name(app, event_id)["Zoé Lenoir"], price=Decimal(10))

    import_helloasso_payment(app, "Billetterie;6;27/05/2027;Validé;zoe@courriel.example;10,00")
    (line,) = app.service(BankService).unmatched_lines()
    assert line.proposals[0].proof is MatchProof.TICKET
    accept_first_proposals(app, line)

    assert app.service(BankService).unmatched_lines() == ()
    assert_each_place_is_paid_once_after_importing(app, event_id, zoe)


def test_a_matched_transfer_pays_the_unpaid_places_until_it_is_unmatched(app: Application) -> None:
    event_id, row = listed(app, "Nadia Nasri\nCéline Weber")
    pay(app, row, 45, "transfer")
    debts = app.dues.debts()

    (line,) = import_bank_lines(app, "28/05/2027;VIR SEPA RECU COBALT SECURITE;;90,00")
    assert not line.is_certain
    accept_first_proposals(app, line)
    assert [registration.paid for registration in app.events.registrations(event_id)] == [45, 45]
    assert app.dues.debts() == debts

    app.service(BankService).unmatch(line.id)
    assert [registration.paid for registration in app.events.registrations(event_id)] == [45, 0]


def test_a_confirmation_goes_to_the_chosen_registrations_and_asks_only_for_the_balance(app: Application) -> None:
    event_id = prepare_workshop(app)
    app.tickets.import_participants(ImportParticipants(event_id=event_id, text="Céline Weber"))
    added = app.tickets.import_participants(build_list_import(event_id, HELLOASSO, *TWELVE_TICKETS[1:3])).added_ids
    ask_guest_price(app, event_id, "Pauline Quéré")

    letters = app.event_letters.prepare_mailing(event_id, REGISTRATION.name, added)
    asked = {
        letters.people[addressee.party_id].name: letters.build_extra_values(addressee)["price_due"]
        for addressee in letters.addressees
    }
    assert asked == {"Sophie Évrard": "", "Pauline Quéré": "45,00\u00a0€"}


def test_a_letter_names_the_participant_and_gives_the_price_the_amount_paid_and_the_balance(app: Application) -> None:
    event_id = prepare_workshop(app, capacity=1)
    app.tickets.import_participants(build_list_import(event_id, HELLOASSO, TWELVE_TICKETS[2]))
    ask_guest_price(app, event_id, "Pauline Quéré")
    app.events.register(RegisterParticipant(event_id=event_id, name="Oscar Neuville", email="pauline@brume.example"))

    def build_letter_texts(kind: str) -> list[str]:
        letters = app.event_letters.prepare_mailing(event_id, kind)
        return [
            str(letters.build_letter(addressee, by_email=True).parts).replace("\\xa0", " ")
            for addressee in letters.addressees
        ]

    confirmed, waiting = build_letter_texts(REGISTRATION.name)
    assert "Oscar Neuville" in waiting
    assert "cher adhérent" not in waiting
    assert "Cette inscription est donc sur la liste d’attente" in waiting
    assert "90,00 €, dont 45,00 € déjà reçus. Il reste 45,00 € à payer. Merci de régler" in confirmed
    assert "Pauline Quéré" in build_letter_texts(REMINDER.name)[0]


@pytest.mark.parametrize("target", ["sqlite"], indirect=True)
def test_a_payment_or_refund_that_looks_like_a_duplicate_needs_confirmation(app: Application) -> None:
    _event_id, row = listed(app, "Pauline Quéré")
    pay(app, row, 40)

    # The same amount again, then a form opened before the first payment.
    with pytest.raises(DuplicatePaymentError, match="01/06/2027"):
        pay(app, row, 40)
    with pytest.raises(DuplicatePaymentError, match=r"de 90,00.€ à 50,00"):
        pay(app, row, 90, seen_balances={row.receivable_id: row.left})

    # An earlier date passes; the same amount on that day does not, unless confirmed.
    assert pay(app, row, 40, paid_on=date(2027, 5, 2)).left == 10
    with pytest.raises(DuplicatePaymentError):
        pay(app, row, 40, paid_on=date(2027, 5, 2))
    assert pay(app, row, 40, is_another=True).left == 0
    # The excess is an advance, which pays her company's overdue dues.
    debts = [debt for debt in app.ledger.receivables(ReceivableFilter()) if debt.party_id == row.organisation_id]
    assert sum(debt.amount - debt.balance for debt in debts) == 3 * 40 - 90

    # A refund is checked in the same two ways.
    with pytest.raises(DuplicatePaymentError, match="90"):
        refund(app, row, 30, paid=row.paid)
    refund(app, row, 30)
    with pytest.raises(DuplicatePaymentError):
        refund(app, row, 30, paid_on=date(2027, 5, 3))


@pytest.mark.parametrize("target", ["sqlite"], indirect=True)
def test_an_imported_ticket_takes_over_the_card_payment_entered_by_hand(app: Application) -> None:
    entered = {"Léa Durandal": (90, "card"), "Zoé Lenoir": (90, "cheque"), "Yves Moitié": (45, "card")}
    event_id, _row = listed(app, "\n".join(entered))
    text = "Référence commande\tStatut de la commande\tNom\tNuméro de billet\tMontant tarif\tMoyen de paiement"
    for index, (name, (amount, method)) in enumerate(entered.items()):
        pay(app, registrations_by_name(app, event_id)[name], amount, method)
        text += f"\n12{index}\tValidé\t{name}\t45{index}\t{amount},00\tCarte bancaire"

    command = ImportParticipants(event_id=event_id, text=text)
    (cheaper,) = (step for step in app.tickets.understand_participants(command).plan.steps if step.awaits_tick)
    command = ImportParticipants(
        event_id=event_id, text=text, answers=ParticipantImportAnswers(ticked={cheaper.id: True})
    )
    steps = assert_undoable(app, lambda: app.tickets.import_participants(command)).plan.steps
    rows = [registrations_by_name(app, event_id)[name] for name in entered]
    assert [row.left for row in rows] == [step.left for step in steps] == [0, -90, 0]
    assert [(payment.ticket, payment.is_online) for payment in rows[0].payments] == [("450", True)]
    assert not app.tickets.import_participants(command).plan.ticked


def test_ticket_payments_in_a_locked_period_cannot_change(app: Application) -> None:
    def load_postings() -> object:
        with app.store.read() as unit:
            return [entry.postings for entry in load_entries(unit.session, AccountingBasis.ACCRUAL, last_on)]

    last_on = date(2027, 5, 31)
    event_id, row = listed(app, "Paul Martin")
    (entered,) = pay(app, row, 90, "transfer", paid_on=last_on).payments
    entry = app.history()[0].id
    before = load_postings()
    app.closing.lock(last_on)

    for change in (
        lambda: app.tickets.delete_payment(entered.id),
        lambda: app.undo(entry),
        lambda: pay(app, row, 5, paid_on=last_on),
    ):
        with pytest.raises(PeriodLockedError):
            change()

    # An import still records its payments, but not in the locked period.
    app.tickets.import_participants(build_list_import(event_id, HELLOASSO, *TWELVE_TICKETS))
    assert sum(registration.paid for registration in registrations_by_name(app, event_id).values()) > 90
    assert load_postings() == before


def test_a_repeated_payment_that_names_no_place_is_not_taken_for_the_next_place(app: Application) -> None:
    event_id, row = listed(app, "Nadia Nasri")
    colleague = RegisterParticipant(event_id=event_id, name="Anne Roux", organisation_name=row.organisation_name)
    app.events.register(colleague)
    command = RecordPayment(party_id=row.organisation_id, paid_on=app.today, amount=Decimal(45))
    app.dues.record_payment(command)
    places = [(place.organisation_id, place.left) for place in app.events.registrations(event_id)]
    assert sorted(places) == [(row.organisation_id, 0), (row.organisation_id, 45)]

    with pytest.raises(DuplicatePaymentError):
        app.dues.record_payment(command)
