"""Test that payments are split among dues, numbered, and cancelled rather than erased."""

from __future__ import annotations

import threading
from dataclasses import replace
from datetime import date
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.core.errors import DuplicatePaymentError, StaleRecordError, ValidationError
from secretariat.core.text_normalization import matches_search_key
from secretariat.db.change_feed import Changes
from secretariat.db.errors import UndoConflictError
from secretariat.db.store import Store
from secretariat.db.undo import NothingToUndoError
from secretariat.features.dues import queries
from secretariat.features.dues.commands import CancelDue, CancelPayment, RecordPayment, ReserveCredit
from secretariat.features.dues.queries.open_charges import load_open_charges
from secretariat.features.dues.rules.settlement import Charge, DuesStatus
from secretariat.features.dues.service.payment_checks import OverpaidError, PaymentCancelledError
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.members.models import Contact, Membership, Party
from secretariat.features.members.rules.members import State
from tests.helpers.dues_status import Receipt, compute_status_on
from tests.helpers.services.dues_sample import build_dues_call, prepare_with_dues
from tests.helpers.tables import dump_tables

pytestmark = pytest.mark.both_databases

TODAY = date(2027, 6, 1)


def pay(app: Application, party_id: int, amount: str, paid_on: date = TODAY, **more: object) -> int:
    return app.dues.record_payment(
        RecordPayment(party_id=party_id, paid_on=paid_on, amount=Decimal(amount), **more)  # type: ignore[arg-type]
    )


def get_paid_and_balance(app: Application) -> dict[str, tuple[Decimal, Decimal]]:
    return {row.reference: (row.paid, row.balance) for row in app.dues.campaign_detail(2027).rows}


def test_cancelling_a_payment_or_a_due_names_the_member(app: Application) -> None:
    pay(app, prepare_with_dues(app)["Brume"], "250.00")
    [payment] = app.dues.payments()
    app.dues.cancel_payment(CancelPayment(id=payment.id, version=payment.version, reason="Erreur"))
    assert app.history()[0].label == "Paiement d’Atelier Brume annulé"

    due = next(row for row in app.dues.campaign_detail(2027).rows if row.name == payment.name)
    app.dues.cancel_dues([CancelDue(id=due.id, version=due.version, reason="Erreur")])
    assert app.history()[0].label == "Cotisation d’Atelier Brume annulée"


def test_several_payments_settle_a_due_and_keep_their_numbers(app: Application) -> None:
    members = prepare_with_dues(app)
    pay(app, members["Brume"], "250.00", date(2027, 2, 1))
    assert app.dues.dues_status(members["Brume"], date(2027, 2, 28)).standing is DuesStatus.PARTLY
    assert app.dues.dues_status(members["Brume"]).standing is DuesStatus.LATE

    pay(app, members["Brume"], "350.00", method=PaymentMethod.CHEQUE, cheque_number="4471208", bank="Banque du Val")
    assert app.dues.dues_status(members["Brume"]).standing is DuesStatus.UP_TO_DATE
    assert [(row.number, row.amount, row.allocated_to) for row in app.dues.payments()] == [
        ("PAI-2027-0002", Decimal("350.00"), "COT-2027-0001"),
        ("PAI-2027-0001", Decimal("250.00"), "COT-2027-0001"),
    ]
    assert app.dues.payment_destinations().banks == ("Banque du Val",)


def test_undoing_a_payment_cancels_it_and_restores_the_balances(app: Application) -> None:
    members = prepare_with_dues(app)
    before = get_paid_and_balance(app)
    pay(app, members["Caillou"], "300.00")
    after = get_paid_and_balance(app)
    assert after != before

    app.undo()
    assert get_paid_and_balance(app) == before
    (row,) = app.dues.payments()
    assert (row.number, row.cancelled_on, row.cancel_reason) == ("PAI-2027-0001", TODAY, "Saisi par erreur")

    app.redo()
    assert get_paid_and_balance(app) == after
    assert app.dues.payments()[0].cancelled_on is None


def test_cancelling_a_payment_needs_a_reason() -> None:
    with pytest.raises(ValidationError):
        CancelPayment(id=1, version=1, reason=" ")


def test_a_payment_cannot_be_cancelled_twice(app: Application) -> None:
    payment = pay(app, prepare_with_dues(app)["Caillou"], "300.00")
    app.dues.cancel_payment(CancelPayment(id=payment, version=1, reason="Chèque sans provision"))

    with pytest.raises(PaymentCancelledError):
        app.dues.cancel_payment(CancelPayment(id=payment, version=2, reason="Encore"))


def test_cancelling_a_payment_restores_the_balances_and_can_be_undone_and_redone(app: Application) -> None:
    members = prepare_with_dues(app)
    before = get_paid_and_balance(app)
    payment = pay(app, members["Caillou"], "300.00")
    before_cancelling = dump_tables(app.store)

    app.dues.cancel_payment(CancelPayment(id=payment, version=1, reason="Chèque sans provision"))
    assert get_paid_and_balance(app) == before

    app.undo()
    assert dump_tables(app.store) == before_cancelling

    app.redo()
    assert app.dues.payments()[0].cancel_reason == "Chèque sans provision"


def test_the_number_of_a_cancelled_payment_is_not_used_again(app: Application) -> None:
    members = prepare_with_dues(app)
    payment = pay(app, members["Caillou"], "300.00")
    app.dues.cancel_payment(CancelPayment(id=payment, version=1, reason="Chèque sans provision"))

    assert pay(app, members["Caillou"], "300.00") > payment
    assert app.dues.payments()[0].number == "PAI-2027-0002"


def test_a_cancellation_is_not_undone_once_the_due_was_paid_again(app: Application) -> None:
    members = prepare_with_dues(app)
    payment = pay(app, members["Caillou"], "300.00")
    app.dues.cancel_payment(CancelPayment(id=payment, version=1, reason="Chèque perdu"))
    entry = app.undo_log.next_undo()
    pay(app, members["Caillou"], "300.00")
    with pytest.raises(UndoConflictError):
        app.undo(entry)


def test_a_payment_cancelled_by_hand_cannot_be_undone_too(app: Application) -> None:
    members = prepare_with_dues(app)
    payment = pay(app, members["Caillou"], "300.00")
    entry = app.undo_log.next_undo()
    app.dues.cancel_payment(CancelPayment(id=payment, version=1, reason="Chèque perdu"))
    with pytest.raises(NothingToUndoError):
        app.undo(entry)


def test_a_payment_goes_to_the_current_season_first(app: Application) -> None:
    members = prepare_with_dues(app)
    app.dues.call_dues(build_dues_call(1, year=2028, called_on=date(2028, 1, 4)))
    pay(app, members["Caillou"], "400.00")
    assert [(row.year, row.paid) for row in app.dues.member_dues(members["Caillou"])] == [
        (2028, Decimal("100.00")),
        (2027, Decimal("300.00")),
    ]


def test_a_payment_allocated_by_hand_pays_the_chosen_dues_up_to_their_balance(app: Application) -> None:
    members = prepare_with_dues(app)
    app.dues.call_dues(build_dues_call(1, year=2028, called_on=date(2028, 1, 4)))
    newer, older = app.dues.member_dues(members["Brume"])
    pay(app, members["Brume"], "700.00", allocation={newer.id: Decimal(600), older.id: Decimal(100)})
    assert [row.paid for row in app.dues.member_dues(members["Brume"])] == [Decimal("600.00"), Decimal("100.00")]

    with pytest.raises(ValidationError) as refused:
        pay(app, members["Brume"], "10.00", allocation={newer.id: Decimal(10)})
    assert "allocation" in refused.value.errors


def test_an_overpayment_is_refused_with_the_amount_owed_and_the_excess(app: Application) -> None:
    members = prepare_with_dues(app)
    with pytest.raises(OverpaidError) as refused:
        pay(app, members["Caillou"], "350.00")
    assert str(refused.value) == (
        "Caillou & Fils ne doit que 300,00\u00a0€, soit 50,00\u00a0€ de moins. Diminuez le montant, "
        "ou conservez le trop-perçu comme avance."
    )


def test_an_overpayment_kept_as_credit_pays_the_next_dues(app: Application) -> None:
    members = prepare_with_dues(app)
    pay(app, members["Caillou"], "350.00", keep_credit=True)
    assert app.dues.payment_draft(members["Caillou"]).credit == Decimal("50.00")

    app.dues.call_dues(build_dues_call(1, year=2028, called_on=date(2028, 1, 4)))
    newer, _older = app.dues.member_dues(members["Caillou"])
    assert (newer.paid, newer.balance) == (Decimal("50.00"), Decimal("250.00"))
    assert app.dues.payment_draft(members["Caillou"]).credit == 0


def test_a_credit_reserved_for_a_refund_pays_dues_only_on_request(app: Application) -> None:
    members = prepare_with_dues(app)
    pay(app, members["Caillou"], "100.00", allocation={}, keep_credit=True)
    (payment,) = app.dues.payments()
    app.dues.reserve_credit(ReserveCredit(id=payment.id, version=payment.version, is_to_refund=True))
    assert app.dues.payment_draft(members["Caillou"]).owed == Decimal("300.00")

    before = dump_tables(app.store)
    assert app.dues.use_credit(members["Caillou"]) == Decimal("100.00")
    assert app.dues.payment_draft(members["Caillou"]).owed == Decimal("200.00")

    app.undo()
    assert dump_tables(app.store) == before


def test_a_future_date_and_a_fraction_of_a_franc_are_reported_together(app: Application) -> None:
    members = prepare_with_dues(app, currency="XPF")
    with pytest.raises(ValidationError) as refused:
        pay(app, members["Caillou"], "10.50", date(2027, 6, 2))
    assert set(refused.value.errors) == {"amount", "paid_on"}
    assert app.dues.payments() == ()


def test_a_payment_of_zero_is_refused(app: Application) -> None:
    members = prepare_with_dues(app, currency="XPF")
    with pytest.raises(ValidationError) as refused:
        pay(app, members["Caillou"], "0")
    assert set(refused.value.errors) == {"amount"}
    assert app.dues.payments() == ()


def test_an_older_version_of_a_payment_is_refused(app: Application) -> None:
    members = prepare_with_dues(app)
    payment = pay(app, members["Caillou"], "300.00")
    with pytest.raises(StaleRecordError):
        app.dues.cancel_payment(CancelPayment(id=payment, version=9, reason="Essai"))


def test_many_payments_are_one_step_with_numbers_in_order(app: Application) -> None:
    members = prepare_with_dues(app)
    before = get_paid_and_balance(app)
    commands = [
        RecordPayment(party_id=members[name], paid_on=TODAY, amount=Decimal(amount))
        for name, amount in (("Caillou", 100), ("Brume", 600), ("Caillou", 200))
    ]

    assert app.dues.record_payments(commands) == 3
    assert sorted(row.number for row in app.dues.payments()) == ["PAI-2027-0001", "PAI-2027-0002", "PAI-2027-0003"]
    assert app.dues.dues_status(members["Caillou"]).standing is DuesStatus.UP_TO_DATE

    # A second batch that is refused leaves the first as the step to undo.
    with pytest.raises(OverpaidError):
        app.dues.record_payments(commands)

    app.undo()
    assert get_paid_and_balance(app) == before


def test_loaded_dues_statuses_agree_with_the_pure_rule_on_every_day(app: Application) -> None:
    members = prepare_with_dues(app)
    pay(app, members["Brume"], "250.00", date(2027, 2, 1))
    pay(app, members["Brume"], "350.00", date(2027, 4, 1))
    late = pay(app, members["Nacelle"], "1200.00", date(2027, 3, 15))
    app.dues.cancel_payment(CancelPayment(id=late, version=1, reason="Chèque sans provision"))

    with app.store.read() as unit:
        charges = load_open_charges(unit.session)
        days = [date(2027, 1, 1), date(2027, 1, 4), date(2027, 2, 1), date(2027, 3, 1), date(2027, 4, 1), TODAY]
        statuses = [queries.load_dues_statuses(unit.session, day) for day in days]

    brume = Charge(
        id=1,
        year=2027,
        amount=Decimal("600.00"),
        called_on=date(2027, 1, 4),
        due_on=date(2027, 2, 28),
        starts_on=date(2027, 1, 1),
        ends_on=date(2027, 12, 31),
    )
    receipts = [
        Receipt(due_id=1, paid_on=date(2027, 2, 1), amount=Decimal("250.00")),
        Receipt(due_id=1, paid_on=date(2027, 4, 1), amount=Decimal("350.00")),
    ]

    before_call = statuses[0][members["Brume"]]
    assert (before_call.standing, before_call.balance, before_call.renewal) == (DuesStatus.TO_RENEW, 0, 600)
    assert [result[members["Brume"]] for result in statuses[1:]] == [
        compute_status_on([brume], receipts, day) for day in days[1:]
    ]

    # Nacelle, whose payment was cancelled, owes again.
    assert members["Nacelle"] in charges
    assert statuses[-1][members["Nacelle"]].standing is DuesStatus.LATE
    assert set(statuses[0]) == set(members.values())


def test_two_workstations_paying_the_same_due_at_once_do_not_pay_it_twice(app: Application, target: str) -> None:
    members = prepare_with_dues(app)
    other = Application(Store.open(target, clock=app.clock, actor="Autre", workstation="seat-2"))
    barrier = threading.Barrier(2)
    refused: list[Exception] = []

    def pay_all(workstation: Application) -> None:
        barrier.wait(60)
        try:
            pay(workstation, members["Caillou"], "300.00")
        except (OverpaidError, DuplicatePaymentError) as error:  # whichever is looked at first
            refused.append(error)

    threads = [threading.Thread(target=pay_all, args=(workstation,)) for workstation in (app, other)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join(60)
    other.store.close()

    assert len(refused) == 1
    assert get_paid_and_balance(app)["COT-2027-0002"] == (Decimal("300.00"), Decimal("0.00"))


@pytest.mark.parametrize("typed", ["1200", "1 200,00 €", "1200,00", TODAY.strftime("%d/%m"), "nacelle 1200"])
def test_a_payment_is_found_by_its_amount_date_or_payer(app: Application, typed: str) -> None:
    members = prepare_with_dues(app)
    pay(app, members["Nacelle"], "1200.00")
    pay(app, members["Caillou"], "300.00", date(2027, 5, 31))
    assert [row.name for row in app.dues.payments() if matches_search_key(typed, row.search_key)] == ["Nacelle"]


def test_payers_are_listed_by_name(app: Application) -> None:
    prepare_with_dues(app)
    assert [row.name for row in app.dues.payers()] == ["Atelier Brume", "Caillou & Fils", "Doyenne", "Nacelle"]


def test_refreshing_the_season_list_after_a_payment_equals_reloading_it(app: Application) -> None:
    members = prepare_with_dues(app)
    changes_seen = list[Changes]()
    app.changes.subscribe(changes_seen.append)
    before = app.dues.season_list()

    pay(app, members["Caillou"], "300.00")
    paid = app.dues.refresh_season_list(before, changes_seen[-1].tables["receivable"])
    assert paid.totals.owed == before.totals.owed - 300
    assert paid == app.dues.season_list()
    assert paid.rows[0] is before.rows[0], "the other rows are not read again"

    app.undo()
    assert app.dues.refresh_season_list(paid, changes_seen[-1].tables["receivable"]) == app.dues.season_list()


def test_former_members_are_listed_last_among_payers(app: Application) -> None:
    members = prepare_with_dues(app)
    with app.store.write("Left") as unit:
        unit.session.query(Membership).filter_by(party_id=members["Brume"]).one().state = State.RESIGNED
    rows = app.dues.payers()
    assert [(row.name, row.has_left) for row in rows[-2:]] == [("Nacelle", False), ("Atelier Brume", True)]


def test_a_payer_is_found_by_the_name_of_its_contact(app: Application) -> None:
    members = prepare_with_dues(app)
    with app.store.write("Somebody works there") as unit:
        person = unit.add(Party(name="Hugo Bonneau", sort_key="bonneau hugo", folded_name="hugo bonneau"))
        unit.add(Contact(organisation_id=members["Caillou"], person_id=person.id))
    payers = [row for row in app.dues.payers() if matches_search_key("bonneau", row.search_key)]
    assert [(row.party_id, row.people) for row in payers] == [(members["Caillou"], ("Hugo Bonneau",))]


def test_the_same_cheque_for_another_member_is_a_possible_duplicate_that_names_the_first(app: Application) -> None:
    members = prepare_with_dues(app)
    cheque = RecordPayment(
        party_id=members["Nacelle"],
        paid_on=date(2027, 5, 1),
        amount=Decimal(100),
        method=PaymentMethod.CHEQUE,
        cheque_number="7654321",
    )

    app.dues.record_payment(cheque)
    with pytest.raises(DuplicatePaymentError, match="Nacelle"):
        app.dues.record_payment(replace(cheque, party_id=members["Brume"]))

    # Another amount is no duplicate.
    app.dues.record_payment(replace(cheque, party_id=members["Brume"], amount=Decimal(50)))
