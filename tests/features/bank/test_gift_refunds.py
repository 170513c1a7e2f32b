"""Test that a bank line that refunds a gift is linked to that gift."""

from datetime import date
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.core.questions import answering
from secretariat.features.gifts.service import GiftsService
from secretariat.features.ledger.commands import RecordRefund
from secretariat.features.ledger.rules.kinds import CategoryKey, PaymentMethod
from tests.helpers.services.bank_sample import accept_first_proposals, class_line, import_bank_lines
from tests.helpers.services.dues_sample import prepare
from tests.helpers.services.gifts import confirm_entitlement, give, issue

GIVEN_ON = date(2027, 3, 1)


@pytest.mark.both_databases
@pytest.mark.parametrize(
    ("name", "answer", "is_flagged"),
    [
        pytest.param("DRATZKOW OMBELINE", False, True, id="donor named"),
        pytest.param("1234", True, True, id="user confirms"),
        pytest.param("1234", False, False, id="user declines"),
    ],
)
def test_a_refund_line_flags_the_tax_receipt_if_it_names_the_donor_or_the_user_confirms(
    app: Application, name: str, answer: bool, is_flagged: bool
) -> None:
    prepare(app)
    confirm_entitlement(app)
    issue(app, give(app, "50", GIVEN_ON, method=PaymentMethod.TRANSFER), GIVEN_ON)
    (line,) = import_bank_lines(app, f"03/05/2027;VIR EMIS {name};-50,00;")

    with answering(lambda _question: answer):
        class_line(app, line, CategoryKey.GIFTS)
    gifts = app.service(GiftsService)
    assert gifts.book().total == 0
    assert gifts.receipts()[0].must_be_cancelled == is_flagged

    app.undo()
    assert gifts.book().total == 50
    assert not gifts.receipts()[0].must_be_cancelled


@pytest.mark.parametrize("method", [PaymentMethod.TRANSFER, PaymentMethod.CHEQUE])
def test_a_typed_refund_is_confirmed_by_its_line(app: Application, method: PaymentMethod) -> None:
    prepare(app)
    gift_id = give(app, "50", GIVEN_ON, method=method)
    app.ledger.record_refund(
        RecordRefund(transaction_id=gift_id, amount=Decimal(20), refunded_on=date(2027, 5, 2), account_id=1)
    )

    accept_first_proposals(app, *import_bank_lines(app, "03/05/2027;VIR EMIS DRATZKOW OMBELINE;-20,00;"))
    assert sum(account.balance for account in app.ledger.accounts()) == 30
