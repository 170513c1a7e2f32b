"""Test the questions and notices when a transaction is repeated, dated too early or deleted."""

from dataclasses import replace
from datetime import date
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.core.errors import DuplicatePaymentError, ValidationError
from secretariat.core.questions import ActionQuestion, answering
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.ledger.commands import SaveAccount, SaveTransaction, SplitDraft
from secretariat.features.ledger.rows.book import TransactionFilter
from secretariat.features.ledger.rules.kinds import CategoryKey, PaymentMethod
from tests.helpers.renewing_club import RenewingClub
from tests.helpers.services.accounting_sample import pay

DAY = date(2027, 2, 2)


@pytest.fixture(autouse=True)
def club(app: Application) -> RenewingClub:
    return RenewingClub(app)


def choose_highlighted_answer(question: ActionQuestion) -> bool:
    return question.highlights_alternative


def build_expense(app: Application, key: CategoryKey = CategoryKey.RENT) -> SaveTransaction:
    category_id = next(row.id for row in app.ledger.categories() if row.key is key)
    return SaveTransaction(
        paid_on=DAY, splits=(SplitDraft(Decimal(-30), category_id=category_id),), description="Salle"
    )


def record(app: Application, kind: str) -> None:
    if kind == "expense":
        app.ledger.save_transaction(build_expense(app))
    else:
        payer = "Luc Roy" if kind == "named income" else ""
        app.dues.receive_payment(
            RecordPayment(
                paid_on=DAY,
                payer=payer,
                amount=Decimal(30),
                method=PaymentMethod.TRANSFER,
                rest_category=CategoryKey.GIFTS,
            )
        )


def count_transactions(app: Application) -> int:
    return len(app.ledger.transactions(TransactionFilter(first_on=DAY, last_on=DAY)))


@pytest.mark.parametrize("kind", ["expense", "income"])
def test_a_repeated_transaction_is_questioned(app: Application, kind: str) -> None:
    record(app, kind)

    with pytest.raises(DuplicatePaymentError, match="02/02/2027"):
        record(app, kind)
    assert count_transactions(app) == 1


def test_an_expense_repeated_with_another_wording_is_saved_once_confirmed(app: Application) -> None:
    app.ledger.save_transaction(build_expense(app))
    again = replace(build_expense(app), description="Gymnase")

    with pytest.raises(DuplicatePaymentError, match="dépense de 30,00"):
        app.ledger.save_transaction(again)

    app.ledger.save_transaction(replace(again, is_another=True))
    assert count_transactions(app) == 2


def test_expenses_of_another_account_category_or_day_are_not_questioned(app: Application) -> None:
    rent = build_expense(app)
    app.ledger.save_transaction(rent)

    app.ledger.save_transaction(replace(rent, method=PaymentMethod.CASH))
    app.ledger.save_transaction(build_expense(app, CategoryKey.SUPPLIES))
    app.ledger.save_transaction(replace(rent, paid_on=date(2027, 2, 3)))
    assert count_transactions(app) == 3


@pytest.mark.parametrize("kind", ["expense", "income", "named income"])
def test_bank_money_before_the_opening_balance_is_questioned(app: Application, kind: str) -> None:
    app.ledger.save_account(SaveAccount(name="Banque", opening_balance=Decimal(100), opened_on=date(2027, 3, 1)))
    with answering(choose_highlighted_answer), pytest.raises(ValidationError) as refusal:
        record(app, kind)
    assert list(refusal.value.errors) == ["paid_on"]
    assert count_transactions(app) == 0

    record(app, kind)
    assert count_transactions(app) == 1


def test_deleting_a_payment_names_the_member_and_the_amount(app: Application, club: RenewingClub) -> None:
    app.ledger.delete_transactions([pay(app, club.paul, 40)])
    assert " ".join(app.history()[0].label.split()) == "Paiement de 40,00 € annulé pour Paul Fabre"
