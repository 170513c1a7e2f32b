"""Enter a small club's whole year of money, 2025-2026, whose figures were worked out by hand."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from typing import Any

from secretariat.application import Application
from secretariat.features.dues.commands import CancelPayment, RecordPayment
from secretariat.features.ledger.commands import SaveAccount, SaveReceivable, SaveTransaction, SplitDraft
from secretariat.features.ledger.rows.book import ReceivableFilter
from secretariat.features.ledger.rules.kinds import AccountKind, CategoryKey, PaymentMethod, PaymentReversal
from tests.helpers.backdating import on_day
from tests.helpers.club import create_club
from tests.helpers.families import add_person
from tests.helpers.setup_cache import cached_setup

FIRST_DAY = date(2025, 9, 1)
PAY_DAY = date(2025, 10, 6)
LATER_DAY = date(2026, 3, 12)


def find_category(app: Application, key: CategoryKey) -> int:
    return next(row.id for row in app.ledger.categories() if row.key is key)


def record(app: Application, amount: str, key: CategoryKey, on: date = LATER_DAY, **fields: Any) -> int:
    """Record an income, or an expense if the amount is negative."""
    split = SplitDraft(Decimal(amount), category_id=find_category(app, key))
    return app.ledger.save_transaction(SaveTransaction(paid_on=on, splits=(split,), **fields))


def add_debt(app: Application, amount: str, key: CategoryKey, on: date) -> int:
    """Record a sale, or a bill if the amount is negative."""
    command = SaveReceivable(
        called_on=on,
        amount=Decimal(amount),
        category_id=find_category(app, key),
        description="Salle",
        counterparty="Roy",
    )
    return app.ledger.save_receivable(command)


def settle_debt(app: Application, receivable_id: int, amount: str, on: date, **fields: Any) -> int:
    split = SplitDraft(Decimal(amount), receivable_id)
    return app.ledger.save_transaction(SaveTransaction(paid_on=on, splits=(split,), **fields))


@cached_setup
def enter_club_year(app: Application) -> None:
    """Create the club in an empty file and enter the year."""
    cheque = PaymentMethod.CHEQUE
    cash_method = PaymentMethod.CASH
    with on_day(app, PAY_DAY):
        rates = create_club(app)
        bank, cash, savings = (
            app.ledger.save_account(
                SaveAccount(name=name, kind=kind, opening_balance=Decimal(amount), opened_on=FIRST_DAY)
            )
            for name, kind, amount in (
                ("Banque", AccountKind.BANK, 1200),
                ("Caisse", AccountKind.CASH, 45),
                ("Livret A", AccountKind.SAVINGS, 3000),
            )
        )

        payments = []
        for name, rate, amount, method in (
            ("Anne Aubry", "Normal", 40, cheque),
            ("Bruno Blanc", "Normal", 40, cheque),
            ("Claire Colin", "Couple", 65, cheque),
            ("Denis Dumas", "Normal", 40, cash_method),
            ("Emma Evrard", "Réduit", 25, cash_method),
        ):
            party_id = add_person(app, name, category_id=rates[rate], joined_on=FIRST_DAY)
            command = RecordPayment(party_id=party_id, paid_on=PAY_DAY, amount=Decimal(amount), method=method)
            payments.append(app.dues.record_payment(command))
        add_person(app, "Fanny Faure", category_id=rates["Normal"], joined_on=FIRST_DAY)

        # Gilles pays his due and makes a gift with one cheque.
        giver = add_person(app, "Gilles Girard", category_id=rates["Normal"], joined_on=FIRST_DAY)
        (due,) = app.ledger.receivables(ReceivableFilter(party_id=giver))
        gift = SplitDraft(Decimal(60), category_id=find_category(app, CategoryKey.GIFTS))
        with_gift = app.ledger.save_transaction(
            SaveTransaction(
                paid_on=PAY_DAY, splits=(SplitDraft(Decimal(40), due.id), gift), party_id=giver, method=cheque
            )
        )

        ticket = record(app, "12", CategoryKey.EVENTS, PAY_DAY, method=cheque, payer="Hugo Henry")
        app.dues.create_deposit_slip([*payments[:3], with_gift, ticket])

    with on_day(app, LATER_DAY):
        (bounced,) = app.dues.payments(ids=payments[:1])
        app.dues.cancel_payment(
            CancelPayment(id=bounced.id, version=bounced.version, reason="Impayé", ending=PaymentReversal.BOUNCED)
        )

        for text, key, account_id in (
            ("-15", CategoryKey.BANK_FEES, bank),
            ("310", CategoryKey.EVENTS, cash),
            ("500", CategoryKey.GRANTS, bank),
            ("72", CategoryKey.INTEREST, savings),
            ("-600", CategoryKey.RENT, bank),
            ("-112.40", CategoryKey.INSURANCE, bank),
            ("-58.30", CategoryKey.RECEPTIONS, cash),
        ):
            record(app, text, key, account_id=account_id)

        settle_debt(app, add_debt(app, "-36", CategoryKey.TRAVEL, PAY_DAY), "-36", LATER_DAY)

        # Transfers between the club's accounts.
        for amount, source, target in ((300, cash, bank), (400, bank, savings)):
            split = SplitDraft(Decimal(amount), account_id=source)
            app.ledger.save_transaction(SaveTransaction(paid_on=LATER_DAY, account_id=target, splits=(split,)))
