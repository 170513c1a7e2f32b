"""Test that a named means of payment waits in its own account until it is reimbursed."""

from datetime import date
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.core.errors import ValidationError
from secretariat.features.dues.commands import CancelPayment
from secretariat.features.ledger.commands import RecordRefund, SaveAccount, SaveTransaction, SplitDraft
from secretariat.features.ledger.rules.kinds import AccountKind, PaymentMethod, PaymentReversal
from secretariat.features.ledger.rules.means_names import is_same_means
from tests.helpers.services.accounting_sample import YEAR, pay
from tests.helpers.services.bank_sample import accept_first_proposals, import_bank_lines
from tests.helpers.services.dues_sample import prepare_with_dues
from tests.helpers.services.gifts import give


@pytest.mark.both_databases
def test_a_reimbursement_empties_the_account_and_leaves_the_income(app: Application) -> None:
    member_id = prepare_with_dues(app)["Caillou"]

    # A voucher needs the account of its means of payment.
    with pytest.raises(ValidationError):
        pay(app, member_id, 50, method=PaymentMethod.VOUCHER)

    means_id = app.ledger.save_account(SaveAccount(name="Chèques vacances", kind=AccountKind.VOUCHERS))
    pay(app, member_id, 50, date(2027, 5, 1), method=PaymentMethod.VOUCHER, account_id=means_id)
    letters = app.dues_letters.prepare_certificates(2027)
    assert letters.build_merge_values(letters.addressees[0])["paid"].endswith("par Chèques vacances")
    assert app.closing.accounts(YEAR).net_amount("5118") == 50
    income = app.ledger.report().income

    accept_first_proposals(app, *import_bank_lines(app, "03/05/2027;VIR SEPA ANCV REMISE 4471;;50,00"))
    assert [app.closing.accounts(YEAR).net_amount(number) for number in ("5118", "512")] == [0, 50]
    assert app.ledger.report().income == income
    assert app.dues.payments()[0].means_name == "Chèques vacances"


def test_a_means_is_recognised_however_spelt() -> None:
    assert is_same_means("Pass’Sport", "PASS SPORT")
    assert is_same_means("Bon CAF", "bon caf")


def test_a_mixed_payment_is_not_taken_for_one_of_its_means() -> None:
    assert not is_same_means("Pass’Sport", "chèque + pass sport")


@pytest.mark.both_databases
def test_a_reimbursed_voucher_is_refunded_from_the_bank_and_a_waiting_one_is_handed_back(app: Application) -> None:
    prepare_with_dues(app)
    means_id = app.ledger.save_account(SaveAccount(name="Bon CAF", kind=AccountKind.VOUCHERS))
    first_id = give(app, "50", method=PaymentMethod.VOUCHER, account_id=means_id)

    # The first voucher is reimbursed, so its account can no longer refund it.
    split = SplitDraft(Decimal(50), account_id=means_id)
    app.ledger.save_transaction(SaveTransaction(paid_on=app.today, splits=(split,)))

    refund = RecordRefund(transaction_id=first_id, amount=Decimal(50), refunded_on=app.today, account_id=means_id)
    with pytest.raises(ValidationError):
        app.ledger.record_refund(refund)

    second_id = give(app, "60", method=PaymentMethod.VOUCHER, account_id=means_id)

    # The balances are those of the vouchers (5118) and of the bank (512).
    for id_, balances in ((first_id, [60, 0]), (second_id, [0, 0])):
        version = next(row.version for row in app.dues.payments() if row.id == id_)
        app.dues.cancel_payment(
            CancelPayment(id=id_, version=version, reason="Départ", ending=PaymentReversal.REFUNDED)
        )
        assert [app.closing.accounts(YEAR).net_amount(number) for number in ("5118", "512")] == balances
