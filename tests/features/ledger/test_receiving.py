"""Test that money received follows the same rules, whichever feature receives it."""

from collections.abc import Callable
from datetime import date
from decimal import Decimal
from typing import Any

import pytest

from secretariat.application import Application
from secretariat.core.errors import DuplicatePaymentError, UserError
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.ledger.commands import SaveAccount, SaveTransaction, SplitDraft
from secretariat.features.ledger.rules.kinds import AccountKind, CategoryKey, PaymentMethod

pytestmark = pytest.mark.parametrize("target", ["sqlite"], indirect=True)

AMOUNT = Decimal(50)
DEFAULT_FIELDS: dict[str, Any] = {"payer": "Anne Roux", "paid_on": date(2027, 5, 3), "method": PaymentMethod.CHEQUE}


def pay(app: Application, **values: Any) -> None:
    app.dues.record_payment(RecordPayment(amount=AMOUNT, **DEFAULT_FIELDS | values))


def pay_in_bulk(app: Application, **values: Any) -> None:
    app.dues.record_payments([RecordPayment(amount=AMOUNT, **DEFAULT_FIELDS | values)])


def give(app: Application, **values: Any) -> None:
    pay(app, rest_category=CategoryKey.GIFTS, **values)


def sell(app: Application, **values: Any) -> None:
    category_id = next(row.id for row in app.ledger.categories() if row.key is CategoryKey.SERVICES)
    splits = (SplitDraft(AMOUNT, category_id=category_id),)
    app.ledger.save_transaction(SaveTransaction(splits=splits, **DEFAULT_FIELDS | values))


def get_balances_by_kind(app: Application) -> dict[AccountKind, Decimal]:
    return {row.kind: row.balance for row in app.ledger.accounts() if row.balance}


@pytest.mark.parametrize("first", [pay, give, sell])
def test_a_cheque_is_received_once(app: Application, first: Callable[..., None]) -> None:
    first(app, cheque_number="n° 7 000 001", bank="Banque du Val")
    for second in (pay, give, sell, pay_in_bulk):
        with pytest.raises(UserError, match="Ce chèque est déjà saisi"):
            second(app, cheque_number="07000001", bank="banque du val", payer="M. Roux")

    # Without its bank and payer, the same number is only a likely duplicate.
    with pytest.raises(DuplicatePaymentError):
        sell(app, cheque_number="7000001", payer="")
    assert get_balances_by_kind(app) == {AccountKind.CHEQUES: 50}


def test_a_similar_payment_is_received_once_confirmed(app: Application) -> None:
    give(app, method=PaymentMethod.CASH)
    for receive in (pay, give, sell):
        with pytest.raises(DuplicatePaymentError, match="Anne Roux"):
            receive(app, method=PaymentMethod.CASH)
        receive(app, method=PaymentMethod.CASH, is_another=True)
    assert get_balances_by_kind(app) == {AccountKind.CASH: 200}


def test_a_card_payment_typed_by_hand_goes_to_the_bank(app: Application) -> None:
    app.ledger.save_account(SaveAccount(name="HelloAsso", kind=AccountKind.ONLINE))
    for receive in (pay, give, sell):
        receive(app, method=PaymentMethod.CARD, payer=receive.__name__)
    assert get_balances_by_kind(app) == {AccountKind.BANK: 150}


def test_money_paid_online_opens_one_online_account(app: Application) -> None:
    for receive in (pay_in_bulk, pay):
        receive(app, method=PaymentMethod.CARD, payer=receive.__name__, is_online=True)
    assert [(row.name, row.balance) for row in app.ledger.accounts() if row.balance] == [("HelloAsso", 100)]
