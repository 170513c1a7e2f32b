"""Test that the ledger holds what each registration owes and has paid, however it changes."""

from __future__ import annotations

from datetime import date, time
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.db.change_feed import Changes
from secretariat.features.events.commands.events import CreateEvent, PostponeEvent, RegisterParticipant
from secretariat.features.events.commands.tickets import EditRegistration
from secretariat.features.events.rows.events import EventMoney
from secretariat.features.events.rules.events import EventKind
from secretariat.features.events.ui.shared.event_text import format_participant_subtitle, format_prices
from secretariat.features.ledger.commands import SplitDraft
from secretariat.features.ledger.models import Transaction
from secretariat.features.ledger.mutations import add_transaction
from secretariat.features.ledger.queries.accounts import load_default_account_id
from secretariat.features.ledger.queries.entries import load_entries
from secretariat.features.ledger.rows.book import ReceivableFilter, ReceivableRow, TransactionFilter
from secretariat.features.ledger.rules.kinds import AccountingBasis, AccountKind, CategoryKey, ReceivableKind
from tests.helpers.services.event_tickets import TODAY, again, listed, pay, refund
from tests.helpers.services.tickets_sample import HELLOASSO, TWELVE_TICKETS, build_list_import, prepare_workshop
from tests.helpers.tables import assert_undoable

pytestmark = pytest.mark.both_databases


def load_debts(app: Application) -> tuple[ReceivableRow, ...]:
    return app.ledger.receivables(ReceivableFilter(kinds=(ReceivableKind.TICKET,)))


def load_balances(app: Application) -> dict[AccountKind, Decimal]:
    """Return the balances outside the bank, which holds the sample's dues."""
    accounts = (account for account in app.ledger.accounts() if account.kind is not AccountKind.BANK)
    return {account.kind: account.balance for account in accounts if account.balance}


def create_event(app: Application, day: date, **fields: object) -> int:
    hours = {"starts_on": day, "starts": time(9), "ends_on": day, "ends": time(12)}
    return app.events.create_event(CreateEvent(title="Stage", **hours, **fields))


def test_a_place_is_owed_by_its_company_on_the_day_of_the_event(app: Application) -> None:
    event_id, row = listed(app, "Nadia Nasri")
    (debt,) = load_debts(app)
    assert (debt.party_id, debt.event_id, debt.due_on, debt.balance) == (
        row.organisation_id,
        event_id,
        date(2027, 6, 15),
        45,
    )
    assert debt.description == "Atelier Facture électronique – Nadia Nasri"


def test_a_place_at_a_free_event_owes_nothing(app: Application) -> None:
    app.events.register(RegisterParticipant(event_id=create_event(app, TODAY), name="Luc Roy"))
    assert not app.ledger.receivables(ReceivableFilter(is_open=False))


def test_a_place_at_a_training_is_owed_as_a_service(app: Application) -> None:
    event_id = create_event(app, TODAY, kind=EventKind.TRAINING, guest_price=Decimal(450))
    app.events.register(RegisterParticipant(event_id=event_id, name="Luc Roy"))
    (debt,) = app.ledger.receivables(ReceivableFilter(is_open=False))
    assert (debt.name, debt.category, debt.amount) == ("Luc Roy", "Formations et prestations", 450)


def test_the_debt_follows_the_waiting_list_the_price_and_the_event(app: Application) -> None:
    def list_debts() -> list[tuple[str, Decimal]]:
        return [(debt.name, debt.balance) for debt in load_debts(app)]

    event_id = prepare_workshop(app, capacity=1)
    for name in ("Luc Roy", "Zoé Lenoir"):
        assert_undoable(app, lambda name=name: app.events.register(RegisterParticipant(event_id=event_id, name=name)))
    luc, zoe = app.events.registrations(event_id)
    assert list_debts() == [("Luc Roy", 90)]

    # The debt passes to whoever gets the place.
    assert_undoable(app, lambda: app.events.cancel_registration(luc.id))
    assert list_debts() == [("Zoé Lenoir", 90)]

    # It takes a corrected name and price.
    edit = EditRegistration(
        registration_id=zoe.id, version=again(app, zoe).version, name="Zoé Lenoire", price=Decimal(30)
    )
    assert_undoable(app, lambda: app.tickets.edit_registration(edit))
    assert list_debts() == [("Zoé Lenoire", 30)]

    # It falls due on the new date of the event, and goes when the event is cancelled.
    day = date(2027, 9, 1)
    app.events.postpone(
        PostponeEvent(
            event_id=event_id,
            version=app.events.detail(event_id).row.version,
            starts_on=day,
            starts=time(9),
            ends_on=day,
            ends=time(12),
        )
    )
    assert load_debts(app)[0].due_on == day

    assert_undoable(app, lambda: app.events.cancel_event(event_id))
    assert list_debts() == []


def test_undoing_a_withdrawal_from_an_event_cancelled_since_owes_nothing(app: Application) -> None:
    event_id, row = listed(app, "Luc Roy")
    app.events.cancel_registration(row.id)
    withdrawal = app.history()[0].id
    app.events.cancel_event(event_id)
    app.undo(withdrawal)
    assert load_debts(app) == ()


def test_a_ticket_payment_is_numbered_and_goes_to_the_account_of_its_method(app: Application) -> None:
    row = listed(app, "Luc Roy")[1]
    pay(app, row, 30, "cash")
    paid = pay(app, row, 60, "cheque", cheque_number="123")

    # The first number went to the dues of the sample.
    assert [payment.number for payment in paid.payments] == ["PAI-2027-0002", "PAI-2027-0003"]
    assert load_balances(app) == {AccountKind.CASH: 30, AccountKind.CHEQUES: 60}

    # Undoing the cheque and refunding cash each change their own account only.
    app.undo()
    assert again(app, row).left == 60
    assert load_balances(app) == {AccountKind.CASH: 30}

    refund(app, row, 10, "cash")
    assert again(app, row).left == 70
    assert load_balances(app) == {AccountKind.CASH: 20}


def test_a_kept_overpayment_is_not_owed_once_refunded_or_registered_again(app: Application) -> None:
    event_id, row = listed(app, "Luc Roy")
    pay(app, row, 50)
    app.events.cancel_registration(row.id)
    app.tickets.keep_overpaid(row.id)
    assert refund(app, row, 20).left == 0

    app.events.register(RegisterParticipant(event_id=event_id, name="Luc Roy"))
    assert again(app, row).left == 60


def test_a_place_of_a_locked_period_changes_from_the_first_open_day(app: Application) -> None:
    def load_locked_postings() -> object:
        with app.store.read() as unit:
            return [entry.postings for entry in load_entries(unit.session, AccountingBasis.ACCRUAL, last_on)]

    prepare_workshop(app)
    last_on = date(2027, 5, 31)
    event_id = create_event(app, date(2027, 5, 10), guest_price=Decimal(20))
    app.events.register(RegisterParticipant(event_id=event_id, name="Luc Roy"))
    before = load_locked_postings()

    app.closing.lock(last_on)
    app.events.cancel_registration(app.events.registrations(event_id)[0].id)
    app.events.register(RegisterParticipant(event_id=event_id, name="Zoé Lenoir"))

    assert [(debt.name, debt.called_on) for debt in load_debts(app)] == [("Zoé Lenoir", TODAY)]
    assert load_locked_postings() == before != []


def test_online_tickets_of_a_locked_period_enter_on_the_first_open_day_with_a_notice(app: Application) -> None:
    event_id = prepare_workshop(app)
    published_changes = list[Changes]()
    app.closing.lock(date(2027, 5, 31))
    app.store.changes.subscribe(published_changes.append)

    command = build_list_import(event_id, HELLOASSO, TWELVE_TICKETS[1])
    assert_undoable(app, lambda: app.tickets.import_participants(command))
    assert load_balances(app) == {AccountKind.ONLINE: 90}
    assert "01/06/2027" in " ".join(published_changes[0].notices)


def test_the_money_of_an_event_equals_the_ledger_filtered_on_that_event(app: Application) -> None:
    event_id = listed(app, "Luc Roy\nZoé Lenoir")[0]
    pay(app, app.events.registrations(event_id)[0], 90)

    categories = {category.key: category.id for category in app.ledger.categories()}
    for key, amount in ((CategoryKey.SALES, 55), (CategoryKey.RECEPTIONS, -420)):
        split = SplitDraft(Decimal(amount), category_id=categories[key], event_id=event_id)
        with app.store.write("Entered") as unit:
            account_id = load_default_account_id(unit.session)
            add_transaction(unit, Transaction(account_id=account_id, paid_on=TODAY, amount=split.amount), [split])

    # Received: the ticket of 90 € and 55 € of sales. Still owed: the other ticket. Spent: 420 €.
    assert app.events.detail(event_id).money == EventMoney(Decimal(145), Decimal(90), Decimal(420))
    text = " ".join(format_prices(app.events.detail(event_id)).replace("−", "-").split())
    assert "90,00 € à recevoir" in text
    assert text.endswith("résultat à ce jour -275,00 € · résultat prévu -185,00 €")
    assert sum(row.share for row in app.ledger.transactions(TransactionFilter(event_id=event_id))) == 145 - 420


def test_held_cheques_are_not_asked_for_again(app: Application) -> None:
    event_id = listed(app, "Luc Roy")[0]
    (row,) = app.events.registrations(event_id)

    row = pay(app, row, 40, "cheque", deposit_from=date(2027, 9, 1))
    assert "50,00\xa0€ à " in format_participant_subtitle(row, app.events.detail(event_id))

    row = pay(app, row, 50, "cheque", deposit_from=date(2027, 9, 1))
    assert "Chèques différés" in format_participant_subtitle(row, app.events.detail(event_id))
    assert (row.paid, row.uncovered) == (0, 0)
