"""Test that matching bank lines creates payments or finds typed ones, never twice and never in part."""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor
from datetime import date
from decimal import Decimal
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.core.errors import NotFoundError, ValidationError
from secretariat.features.bank.commands import MatchLine
from secretariat.features.bank.recording import AlreadyMatchedError
from secretariat.features.bank.rows import ReconciliationLineRow
from secretariat.features.bank.rules.proposals import BankLineShare, MatchKind
from secretariat.features.bank.service import BankService, LineNotMatchedError
from secretariat.features.bank.text.amounts import format_bank_amount
from secretariat.features.dues.commands import CancelPayment, RecordPayment
from secretariat.features.dues.rules.reminder_schedule import ReminderHold, ReminderHoldReason
from secretariat.features.dues.rules.scale_brackets import ScaleLineRow
from secretariat.features.ledger.bank_matches import PaymentReversedError
from secretariat.features.ledger.models import DepositSlip
from secretariat.features.ledger.rules.kinds import CategoryKey, PaymentMethod
from secretariat.features.members.models import Party
from tests.helpers import member_imports
from tests.helpers.services.bank_sample import BRUME, CAILLOU, accept_first_proposals, classed, import_bank_lines
from tests.helpers.services.dues_sample import COMPANIES, build_dues_call, prepare, prepare_with_dues, save_scale
from tests.helpers.tables import assert_undoable, dump_tables
from tests.helpers.workstations import other_workstation

pytestmark = pytest.mark.both_databases

MAY_3 = date(2027, 5, 3)


@pytest.fixture
def members(app: Application) -> dict[str, int]:
    return prepare_with_dues(app)


def get_balances_by_name(app: Application, on: date | None = None) -> dict[str, Decimal]:
    return {due.name: due.balance for due in app.dues.debts(on)}


def match_line(app: Application, row: ReconciliationLineRow, *shares: BankLineShare) -> None:
    app.service(BankService).match([MatchLine(line_id=row.id, shares=shares)])


def build_payment_share(party_id: int, amount: int) -> BankLineShare:
    return BankLineShare(MatchKind.PAYMENT, Decimal(amount), party_id)


def record_payment_of_600(app: Application, party_id: int, cheque: str = "") -> int:
    method = PaymentMethod.CHEQUE if cheque else PaymentMethod.TRANSFER
    return app.dues.record_payment(
        RecordPayment(party_id=party_id, paid_on=MAY_3, amount=Decimal(600), method=method, cheque_number=cheque)
    )


def test_accepting_certain_lines_is_one_step_for_undo_and_redo(app: Application, members: object) -> None:
    rows = import_bank_lines(app, BRUME, CAILLOU)
    assert all(row.is_certain for row in rows)

    assert accept_first_proposals(app, *rows) == 900
    assert get_balances_by_name(app) == {"Nacelle": 1200}
    assert app.service(BankService).unmatched_lines() == ()
    assert [(payment.paid_on.day, payment.allocated_to) for payment in app.dues.payments()] == [
        (4, "COT-2027-0002"),
        (3, "COT-2027-0001"),
    ]

    app.undo()
    assert sum(get_balances_by_name(app).values()) == 2100
    assert app.service(BankService).unmatched_lines() == rows
    assert all(payment.cancelled_on for payment in app.dues.payments())

    app.redo()
    assert get_balances_by_name(app) == {"Nacelle": 1200}
    assert app.service(BankService).unmatched_lines() == ()


def test_a_batch_records_nothing_if_one_of_its_dues_was_paid_meanwhile(
    app: Application, members: dict[str, int]
) -> None:
    rows = import_bank_lines(app, CAILLOU, BRUME)
    record_payment_of_600(app, members["Brume"])
    before = dump_tables(app.store)

    with pytest.raises(ValidationError, match="entre-temps"):
        accept_first_proposals(app, *rows)
    assert dump_tables(app.store) == before


def test_a_payment_that_was_typed_before_is_matched_and_not_recorded_again(
    app: Application, members: dict[str, int]
) -> None:
    payment_id = record_payment_of_600(app, members["Brume"])
    before = app.dues.payments()
    (row,) = import_bank_lines(app, BRUME)
    assert row.is_certain
    assert row.proposals[0].shares[0].transaction_id == payment_id
    assert_undoable(app, lambda: accept_first_proposals(app, row))
    assert [payment.number for payment in app.dues.payments()] == [before[0].number]

    (other,) = import_bank_lines(app, BRUME.replace("03/05", "05/05"))
    with pytest.raises(AlreadyMatchedError, match="PAI-2027-0001"):
        match_line(app, other, *row.proposals[0].shares)


def test_a_payment_cancelled_meanwhile_cannot_be_matched(app: Application, members: dict[str, int]) -> None:
    payment_id = record_payment_of_600(app, members["Brume"])
    (row,) = import_bank_lines(app, BRUME)
    app.dues.cancel_payment(CancelPayment(id=payment_id, version=app.dues.payments()[0].version, reason="Erreur"))

    with pytest.raises(ValidationError, match="annulé"):
        accept_first_proposals(app, row)
    assert app.service(BankService).unmatched_lines()[0].proposals[0].shares[0].receivable_id


def test_a_line_is_split_among_members_and_a_category_and_its_payer_is_remembered(
    app: Application, members: dict[str, int]
) -> None:
    (row,) = import_bank_lines(app, "03/05/2027;VIR CASSIN PARTICIPATIONS;;948,00")
    match_line(
        app,
        row,
        build_payment_share(members["Nacelle"], 600),
        build_payment_share(members["Caillou"], 300),
        classed(app, Decimal(48), CategoryKey.EVENTS),
    )
    (payment,) = app.dues.payments()
    assert payment.party_id is None
    assert payment.amount == 900
    assert get_balances_by_name(app) == {"Atelier Brume": 600, "Nacelle": 600}

    (again,) = import_bank_lines(app, "20/05/2027;VIR CASSIN PARTICIPATIONS;;600,00")
    assert again.proposals[0].shares[0].party_id == members["Nacelle"]

    assert_undoable(app, lambda: app.service(BankService).forget(row.id))
    assert app.service(BankService).unmatched_lines()[0].proposals[0].score < again.proposals[0].score


def test_an_overpayment_becomes_the_members_credit(app: Application, members: dict[str, int]) -> None:
    accept_first_proposals(app, *import_bank_lines(app, "03/05/2027;VIR ATELIER BRUME;;650,00"))
    assert app.dues.payment_draft(members["Brume"]).credit == 50


def test_shares_that_do_not_fit_and_an_unknown_line_are_refused_without_writing(
    app: Application, members: dict[str, int]
) -> None:
    (row,) = import_bank_lines(app, "03/05/2027;VIR CASSIN;;1000,00")
    brume = members["Brume"]
    caillou = members["Caillou"]
    other = BankLineShare(
        MatchKind.PAYMENT, Decimal(1000), transaction_id=record_payment_of_600(app, members["Nacelle"])
    )
    before = dump_tables(app.store)

    for shares, message in (
        ((build_payment_share(brume, 600),), "400,00"),
        ((build_payment_share(brume, 600), build_payment_share(caillou, 400)), "Caillou & Fils ne doit que 300,00"),
        ((build_payment_share(brume, 1100), build_payment_share(caillou, -100)), "ne peut pas payer une cotisation"),
        ((BankLineShare(MatchKind.CLASSED, Decimal(1000)),), "chaque montant"),
        ((other,), "a un montant différent"),
    ):
        with pytest.raises(ValidationError, match=message):
            match_line(app, row, *shares)

    with pytest.raises(NotFoundError):
        unknown_line_id = row.id + 1
        app.service(BankService).match([MatchLine(line_id=unknown_line_id, shares=(build_payment_share(brume, 600),))])
    assert dump_tables(app.store) == before


def test_a_bounced_cheque_is_owed_again_from_the_date_of_its_line(app: Application, members: dict[str, int]) -> None:
    record_payment_of_600(app, members["Brume"], "5177729")
    (row,) = import_bank_lines(app, "19/05/2027;CHQ IMPAYE 5177729 SANS PROVISION;600,00;")
    assert_undoable(app, lambda: accept_first_proposals(app, row))
    assert "Atelier Brume" not in get_balances_by_name(app, date(2027, 5, 18))
    assert "Atelier Brume" in get_balances_by_name(app, date(2027, 5, 19))


def test_a_refunded_duplicate_payment_cannot_be_unmatched_but_its_refund_can(
    app: Application, members: dict[str, int]
) -> None:
    accept_first_proposals(app, *import_bank_lines(app, BRUME))
    (duplicate,) = import_bank_lines(app, BRUME.replace("03/05", "10/05"))
    accept_first_proposals(app, duplicate)
    accept_first_proposals(app, *import_bank_lines(app, "20/05/2027;VIR EMIS ATELIER BRUME REMBOURSEMENT;600,00;"))
    assert app.dues.payment_draft(members["Brume"]).credit == 0
    assert "Atelier Brume" not in get_balances_by_name(app)

    with pytest.raises(PaymentReversedError, match="20/05/2027"):
        app.service(BankService).unmatch(duplicate.id)

    assert_undoable(
        app, lambda: app.service(BankService).unmatch(max(row.id for row in app.service(BankService).matched_lines()))
    )
    assert not any(payment.cancelled_on for payment in app.dues.payments())
    assert app.dues.payment_draft(members["Brume"]).credit == 600


def test_an_ignored_line_is_listed_as_matched_and_only_a_matched_line_can_be_unmatched(
    app: Application, members: object
) -> None:
    brume, technical = import_bank_lines(app, BRUME, "09/05/2027;ECRITURE TECHNIQUE;0,01;")
    with pytest.raises(LineNotMatchedError):
        app.service(BankService).unmatch(brume.id)

    assert_undoable(app, lambda: match_line(app, technical, BankLineShare(MatchKind.IGNORED, technical.line.amount)))
    accept_first_proposals(app, brume)
    (account,) = app.service(BankService).detail().accounts
    assert [(row.shares[0].kind, row.matched_by) for row in account.matched] == [
        (MatchKind.PAYMENT, "Camille Morel"),
        (MatchKind.IGNORED, "Camille Morel"),
    ]

    assert_undoable(app, lambda: app.service(BankService).unmatch(brume.id))
    assert get_balances_by_name(app)["Atelier Brume"] == 600
    assert app.service(BankService).unmatched_lines() == (brume,)


def test_one_of_two_workstations_accepting_the_same_lines_at_once_gets_an_error(
    app: Application, members: object
) -> None:
    rows = import_bank_lines(app, BRUME, CAILLOU)

    with other_workstation(app) as other, ThreadPoolExecutor() as pool:
        futures = [pool.submit(accept_first_proposals, workstation, *rows) for workstation in (app, other)]
        errors = [future.exception() for future in futures]

    (error,) = filter(None, errors)
    assert isinstance(error, AlreadyMatchedError)
    assert ("Basile Cordier" if errors[0] else "Camille Morel") in str(error)
    assert len(app.dues.payments()) == 2


def test_an_unmatched_line_holds_back_the_reminder_of_its_member(app: Application, members: dict[str, int]) -> None:
    (row,) = import_bank_lines(app, "03/05/2027;VIR ATELIER BRUME;;600,00")

    def list_held_due_ids() -> list[int]:
        return [
            debt.id
            for debt in app.dues.debts_detail().rows
            if debt.held and debt.held.hold is ReminderHoldReason.AT_BANK
        ]

    assert list_held_due_ids() == [members["Brume"]]

    with app.store.write("Address") as unit:
        unit.get(Party, members["Brume"]).email = "compta@brume.example"
    (addressee,) = app.dues_letters.prepare_reminders([members["Brume"]]).addressees
    assert addressee.exclusion_reason == ReminderHold(ReminderHoldReason.AT_BANK, MAY_3).reason

    match_line(app, row, classed(app, row.line.amount, CategoryKey.GIFTS))
    assert list_held_due_ids() == []


def test_proposals_for_a_chosen_member_put_her_typed_payment_before_a_new_one(
    app: Application, members: dict[str, int]
) -> None:
    payment_id = record_payment_of_600(app, members["Nacelle"])
    (row,) = import_bank_lines(app, "04/05/2027;VIR FIDUCIAIRE;;600,00")
    proposals = app.service(BankService).proposals_for(row.id, members["Nacelle"])
    assert [(proposal.shares[0].transaction_id, proposal.shares[0].left) for proposal in proposals] == [
        (payment_id, None),
        (None, 0),
    ]


def test_a_deposit_slip_matches_only_one_line(app: Application, members: dict[str, int]) -> None:
    with app.store.write("Slip") as unit:
        unit.add(
            DepositSlip(
                number="REM-2027-001", account_id=1, paid_on=MAY_3, booked_on=MAY_3, cheque_count=2, amount=Decimal(900)
            )
        )
    first, second = import_bank_lines(app, *(f"0{day}/05/2027;REMISE CHEQUES REM-2027-001;;900,00" for day in (5, 6)))
    assert first.is_certain
    assert second.proposals == ()

    assert_undoable(app, lambda: accept_first_proposals(app, first))
    with pytest.raises(AlreadyMatchedError):
        match_line(app, second, *first.proposals[0].shares)


def test_a_helloasso_order_becomes_a_member_a_due_and_a_payment_and_its_payout_is_certain(
    app: Application, tmp_path: Path
) -> None:
    prepare(app)
    flat = ScaleLineRow(category_id=COMPANIES, amount=Decimal(60))
    app.dues.call_dues(build_dues_call(save_scale(app, (flat,))))
    orders = tmp_path / "commandes.csv"
    orders.write_text(
        "Référence commande;Date de la commande;Statut de la commande;Nom adhérent;Prénom adhérent;Email payeur;Tarif;"
        "Montant tarif\n1;14/05/2027 14:25;Validé;Aubert;Léo;claire@abeille.example;Cotisation;60,00\n",
        encoding="utf-8",
    )

    app.service(BankService).import_file(orders)
    assert app.service(BankService).unmatched_lines()[0].proposals == ()
    assert app.service(BankService).detail().accounts[0].online_totals.paid_out == 0

    # Once the buyer is imported as a member, the order and its payout are certain.
    member_imports.import_file(app, orders)
    rows = import_bank_lines(app, "25/05/2027;VIR SEPA RECU HELLOASSO;;60,00")
    assert [row.is_certain for row in rows] == [True, True]

    accept_first_proposals(app, *rows)
    (payment,) = app.dues.payments()
    assert (payment.name, payment.allocated_to, payment.credit) == ("Léo Aubert", "COT-2027-0004", 0)
    assert app.service(BankService).detail().accounts[1].online_totals.paid_out == 60

    app.undo()
    assert get_balances_by_name(app)["Léo Aubert"] == 60
    assert [row.is_certain for row in app.service(BankService).unmatched_lines()] == [True, True]


def test_an_account_in_another_currency_is_shown_in_it_and_pays_no_dues(
    app: Application, members: dict[str, int]
) -> None:
    text = "Date;Libellé;Montant;Devise\n23/05/2027;VIR ATELIER BRUME;600,00;CHF\n24/05/2027;X;-1,00;CHF\n"
    app.service(BankService).import_file(text.encode())
    row = app.service(BankService).unmatched_lines()[0]
    assert row.proposals == ()
    assert format_bank_amount(row.line.amount, row.currency) == "600,00\u00a0CHF"
    with pytest.raises(ValidationError, match="autre monnaie"):
        match_line(app, row, build_payment_share(members["Brume"], 600))
