"""Cheques wait for their slip, which has a number without a gap; no cheque is recorded twice, nor on two slips."""

from __future__ import annotations

from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import date
from decimal import Decimal
from pathlib import Path
from threading import Barrier

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import DuplicatePaymentError
from secretariat.features.dues.commands import CancelPayment, CorrectPayment, RecordPayment
from secretariat.features.dues.service.deposits import DepositSlipFinalError
from secretariat.features.dues.service.payments import (
    NoFundsAvailableError,
    PaymentNotEditableError,
)
from secretariat.features.ledger.duplicates import DuplicateChequeError
from tests.helpers.deposit_slips import read_deposit_slip_lines
from tests.helpers.pdf.pdf_samples import texts
from tests.helpers.services.deposit_slips import cheque
from tests.helpers.services.dues_sample import build_dues_call, prepare_with_dues
from tests.helpers.services.payers import JULY, KEPT_UNTIL, TODAY, due_of
from tests.helpers.tables import assert_undoable, dump_tables
from tests.helpers.workstations import other_workstation

pytestmark = pytest.mark.both_databases


def three(app: Application) -> list[int]:
    """Record three cheques and return their ids."""
    members = prepare_with_dues(app)
    typed = (("Nacelle", "480.00"), ("Brume", "235.50"), ("Caillou", "120.00"))
    return [
        app.dues.record_payment(cheque(members[name], amount, f"100{rank}"))
        for rank, (name, amount) in enumerate(typed)
    ]


def test_a_deposit_slip_has_two_copies_with_its_cheques_in_their_order_and_the_total_in_words(
    app: Application, tmp_path: Path
) -> None:
    ids = three(app)
    assert (app.dues.undeposited_cheques().ids, app.dues.payment_batch().number) == (tuple(ids), "REM-2027-001")
    deposit_slip = app.dues.create_deposit_slip(ids[::-1])
    assert (deposit_slip.number, deposit_slip.cheque_count, deposit_slip.total) == (
        "REM-2027-001",
        3,
        Decimal("835.50"),
    )
    assert (app.dues.undeposited_cheques().ids, app.dues.payment_batch(ids).lines) == ((), ())
    assert {row.deposit_slip for row in app.dues.payments()} == {deposit_slip.number}
    assert app.dues.write_deposit_slip(deposit_slip.id, tmp_path / "slip.pdf") == 2
    bank, kept = (" ".join(page.split()) for page in texts((tmp_path / "slip.pdf").read_bytes()))
    for page in (bank, kept):
        assert "3 chèques, au total 835,50 €" in page
        assert "huit cent trente-cinq euros et cinquante centimes" in page
        assert page.index("Nacelle") < page.index("Atelier Brume") < page.index("715,50") < page.index("Caillou")
    assert ("COT-2027-0001" in bank, "COT-2027-0001" in kept) == (False, True)


def test_a_deposit_slip_that_is_undone_keeps_its_number_and_its_cheques_wait_again(
    app: Application, tmp_path: Path
) -> None:
    ids = three(app)
    first = app.dues.create_deposit_slip(ids)
    snapshot = dump_tables(app.store)
    app.undo()
    assert app.dues.undeposited_cheques().ids == tuple(ids)
    app.redo()
    assert dump_tables(app.store) == snapshot
    assert_undoable(app, lambda: app.dues.undo_deposit_slip(first.id))
    for refused in (
        lambda: app.dues.undo_deposit_slip(first.id),
        lambda: app.dues.write_deposit_slip(first.id, tmp_path / "a.pdf"),
    ):
        with pytest.raises(DepositSlipFinalError):
            refused()
    assert app.dues.payment_batch().number == app.dues.create_deposit_slip(ids).number == "REM-2027-002"
    assert [(row.number, row.cancelled_on) for row in app.dues.deposit_slips()] == [
        ("REM-2027-002", None),
        ("REM-2027-001", TODAY),
    ]


def test_a_deposit_slip_that_the_bank_has_credited_is_no_longer_undone(app: Application) -> None:
    deposit_slip = app.dues.create_deposit_slip(three(app))
    entry = app.undo_log.next_undo()
    app.ledger.set_cleared([deposit_slip.id], True)
    for refused in (lambda: app.dues.undo_deposit_slip(deposit_slip.id), lambda: app.undo(entry)):
        with pytest.raises(DepositSlipFinalError, match="crédité"):
            refused()


def test_a_cheque_is_on_one_deposit_slip_whatever_the_seat_and_a_refusal_takes_no_number(app: Application) -> None:
    ids = three(app)
    with other_workstation(app) as other:
        other.dues.create_deposit_slip(ids[1:2])
    with pytest.raises(PaymentNotEditableError, match="REM-2027-001"):
        app.dues.create_deposit_slip(ids)
    with pytest.raises(NoFundsAvailableError):
        app.dues.create_deposit_slip(())
    assert app.dues.create_deposit_slip(app.dues.undeposited_cheques().ids).number == "REM-2027-002"


def test_of_two_seats_that_type_one_cheque_or_make_one_deposit_slip_at_once_one_is_told(app: Application) -> None:
    members = prepare_with_dues(app)
    together = Barrier(2)

    def run_concurrently(call: Callable[[Application, int], object]) -> set[type]:
        def at_once(workstation: Application, party_id: int) -> object:
            together.wait(60)
            return call(workstation, party_id)

        with other_workstation(app) as other, ThreadPoolExecutor(2) as pool:
            tried = [pool.submit(at_once, *args) for args in ((app, members["Brume"]), (other, members["Nacelle"]))]
            return {type(future.exception()) for future in tried}

    assert run_concurrently(lambda workstation, who: workstation.dues.record_payment(cheque(who, "100", "7"))) == {
        type(None),
        DuplicateChequeError,
    }
    ids = app.dues.undeposited_cheques().ids
    assert run_concurrently(lambda workstation, _who: workstation.dues.create_deposit_slip(ids)) == {
        type(None),
        PaymentNotEditableError,
    }
    assert [(deposit_slip.number, deposit_slip.cheque_count) for deposit_slip in app.dues.deposit_slips()] == [
        ("REM-2027-001", 1)
    ]


def test_a_cheque_on_a_deposit_slip_may_come_back_and_is_neither_corrected_nor_taken_away(app: Application) -> None:
    last = three(app)[-1]
    entry = app.undo_log.next_undo()
    deposit_slip = app.dues.create_deposit_slip([last])
    row = app.dues.payments()[0]
    corrected = CorrectPayment(id=last, version=row.version, payment=cheque(row.party_id, "10", "1"))
    for refused in (
        lambda: app.undo(entry),
        lambda: app.dues.withdraw_payment(last),
        lambda: app.dues.correct_payment(corrected),
    ):
        with pytest.raises(PaymentNotEditableError):
            refused()
    app.dues.cancel_payment(CancelPayment(id=last, version=row.version, reason="Sans provision"))
    assert ([line.id for line in read_deposit_slip_lines(app, deposit_slip.id)], app.dues.deposit_slips()[0].total) == (
        [last],
        120,
    )


def test_what_went_to_the_bank_otherwise_waits_for_no_deposit_slip(app: Application) -> None:
    first, second, third = three(app)
    transfer = app.dues.record_payment(RecordPayment(payer="Untel", paid_on=TODAY, amount=Decimal(5)))
    app.dues.record_payments([cheque(None, "5", "9", payer="D’une liste")])
    assert_undoable(app, lambda: app.dues.mark_cheques_deposited([first]))
    app.ledger.set_cleared([second], True)
    assert app.dues.undeposited_cheques().ids == (third,)
    for gone, error_type in (
        (transfer, NoFundsAvailableError),
        (first, NoFundsAvailableError),
        (second, PaymentNotEditableError),
    ):
        with pytest.raises(error_type):
            app.dues.create_deposit_slip([gone])


def test_a_kept_cheque_is_received_from_its_deposit_slip_on_and_kept_again_when_that_is_undone(
    app: Application, clock: FixedClock
) -> None:
    company = prepare_with_dues(app)["Caillou"]
    kept = app.dues.record_payment(cheque(company, "300", "7", deposit_from=KEPT_UNTIL))
    assert (app.dues.undeposited_cheques().ids, app.dues.payment_batch([kept]).lines[0].kept_until) == ((), KEPT_UNTIL)
    with pytest.raises(NoFundsAvailableError, match="30/06/2027"):
        app.dues.create_deposit_slip([kept])
    clock.instant = JULY
    assert (app.dues.undeposited_cheques().since, due_of(app, company).balance) == (KEPT_UNTIL, 300)
    assert [share.left for share in app.dues.payment_batch([kept]).lines[0].shares] == [0]
    before = app.dues.payments(), app.ledger.accounts()
    deposit_slip = app.dues.create_deposit_slip([kept])
    assert due_of(app, company).balance == 0
    assert company in {row.party_id for row in app.dues.debts(date(2027, 7, 4))}
    app.dues.undo_deposit_slip(deposit_slip.id)
    assert (tuple(replace(row, version=1) for row in app.dues.payments()), app.ledger.accounts()) == before


def test_a_kept_cheque_stays_in_sight_until_its_day_and_tells_what_was_paid_otherwise(
    app: Application, clock: FixedClock
) -> None:
    company = prepare_with_dues(app)["Brume"]
    payment_id = app.dues.record_payment(cheque(company, "500", "7", deposit_from=KEPT_UNTIL))
    (kept,) = app.dues.payment_batch().waiting.kept
    assert (kept.name, kept.until, kept.party_ids, kept.spare) == ("Atelier Brume", KEPT_UNTIL, {company}, 0)
    app.dues.record_payment(RecordPayment(party_id=company, paid_on=TODAY, amount=Decimal(450), is_another=True))
    assert app.dues.undeposited_cheques().kept[0].spare == 350
    clock.instant = JULY
    app.dues.create_deposit_slip(app.dues.undeposited_cheques().ids)
    assert (kept.id, app.dues.undeposited_cheques().kept) == (payment_id, ())


def test_the_form_of_one_payment_proposes_what_the_batch_does(app: Application) -> None:
    company = prepare_with_dues(app)["Brume"]
    app.dues.call_dues(build_dues_call(1, year=2028, called_on=TODAY))
    draft = app.dues.payment_draft(company)
    assert (draft.owed, draft.expected, app.dues.payer_accounts()[company].expected_amount) == (1200, 600, 600)


def test_what_a_kept_cheque_pays_is_not_paid_again_unasked(app: Application) -> None:
    company = prepare_with_dues(app)["Brume"]
    app.dues.call_dues(build_dues_call(1, year=2028, called_on=TODAY))
    for number in "12":
        app.dues.record_payment(cheque(company, "600", number, deposit_from=KEPT_UNTIL))
    assert sorted(row.allocated_to[:8] for row in app.dues.payments()) == ["COT-2027", "COT-2028"]
    assert (app.dues.payer_accounts()[company].expected_amount, app.dues.payer_accounts()[company].owed) == (0, 1200)
    again = RecordPayment(party_id=company, paid_on=date(2027, 5, 30), amount=Decimal(600))
    for command in (again, replace(again, allocation={due_of(app, company).id: Decimal(600)})):
        with pytest.raises(DuplicatePaymentError, match="à encaisser le"):
            app.dues.record_payment(command)
    app.dues.record_payment(replace(again, is_another=True))


def test_the_same_cheque_of_the_same_bank_is_refused_whoever_insists(app: Application) -> None:
    members = prepare_with_dues(app)
    first = app.dues.record_payment(cheque(members["Brume"], "100", "0812234"))
    again = cheque(members["Nacelle"], "50", "812234", bank="banque du val", is_another=True)
    with pytest.raises(DuplicateChequeError, match="Atelier Brume, le 01/06/2027"):
        app.dues.record_payment(again)
    app.dues.record_payment(replace(again, bank="Crédit des Monts", is_another=False))
    app.dues.withdraw_payment(first)
    app.dues.record_payment(again)
    assert sorted(row.number for row in app.dues.payments()) == [f"PAI-2027-000{rank}" for rank in (1, 2, 3)]


def test_a_cheque_that_was_typed_without_its_number_is_asked_about_with_it(app: Application) -> None:
    company = prepare_with_dues(app)["Nacelle"]
    app.dues.record_payment(cheque(company, "100", ""))
    with pytest.raises(DuplicatePaymentError):
        app.dues.record_payment(cheque(company, "100", "55"))


def test_a_line_that_is_corrected_keeps_its_number_and_its_place(app: Application) -> None:
    members = prepare_with_dues(app)
    ids = [app.dues.record_payment(cheque(members[name], "300", name, operation=name)) for name in ("Caillou", "Brume")]
    assert [app.dues.payer_accounts(without)[members["Caillou"]].expected_amount for without in (None, ids[0])] == [
        0,
        300,
    ]
    right = CorrectPayment(id=ids[0], version=1, payment=cheque(members["Nacelle"], "1200", "Caillou"))
    assert_undoable(app, lambda: app.dues.correct_payment(right))
    assert [(line.name, line.shares[0].left) for line in app.dues.payment_batch(ids).lines] == [
        ("Nacelle", 0),
        ("Atelier Brume", 300),
    ]
    assert (due_of(app, members["Caillou"]).balance, len(app.dues.payments())) == (300, 2)


def test_the_bank_of_the_last_cheque_and_who_paid_for_a_member_are_known(app: Application) -> None:
    members = prepare_with_dues(app)
    due = due_of(app, members["Caillou"])
    paid = app.dues.record_payment(cheque(members["Nacelle"], "100", "1", allocation={due.id: Decimal(100)}))
    balances = app.dues.payer_accounts()
    assert (balances[members["Nacelle"]].bank, balances[members["Nacelle"]].bank_year) == ("Banque du Val", 2027)
    assert (balances[due.party_id].paid_by, balances[due.party_id].expected_amount) == ({"Nacelle": 2027}, 200)
    assert app.dues.reload_payer_accounts([paid], [due.id]) == {
        party_id: balances[party_id] for party_id in (due.party_id, members["Nacelle"])
    }
