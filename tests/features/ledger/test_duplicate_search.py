"""Test that the search for duplicates, which loads few transactions, finds what comparing with all of them would."""

from __future__ import annotations

from collections import Counter
from datetime import date, timedelta
from decimal import Decimal
from random import Random

import pytest
from sqlalchemy import select

from secretariat.application import Application
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.ledger import duplicates
from secretariat.features.ledger.commands import SplitDraft
from secretariat.features.ledger.duplicates import NewMoney, find_duplicates
from secretariat.features.ledger.models import Account, FinanceCategory, Receivable, Split, Transaction
from secretariat.features.ledger.rules.duplicates import DuplicateReason
from secretariat.features.ledger.rules.kinds import PaymentMethod, ReceivableKind
from tests.helpers.club import create_club
from tests.helpers.families import add_person

pytestmark = pytest.mark.both_databases

FIRST_DAY = date(2026, 10, 1)


class RandomMoney:
    """Draw transactions from so few payers, amounts and days that many resemble each other."""

    def __init__(self, unit: WriteUnit, party_ids: list[int], seed: int) -> None:
        self._random = Random(seed)
        self._party_ids = party_ids
        self._account_ids = list(unit.session.scalars(select(Account.id).order_by(Account.id)))
        self._category_ids = list(unit.session.scalars(select(FinanceCategory.id).order_by(FinanceCategory.id)))[:2]
        debts = [
            {
                "kind": kind,
                "reference": f"{kind}-{category_id}",
                "amount": Decimal(500),
                "finance_category_id": category_id,
                **dict.fromkeys(("called_on", "due_on", "starts_on", "ends_on"), FIRST_DAY),
            }
            for kind in (ReceivableKind.GRANT, ReceivableKind.TICKET, ReceivableKind.OTHER)
            for category_id in self._category_ids
        ]
        self._debt_ids = unit.insert_rows(Receivable, debts)
        due_ids = select(Receivable.id).where(Receivable.kind == ReceivableKind.DUE).order_by(Receivable.id)
        self._debt_ids += unit.session.scalars(due_ids)
        self._category_ids += filter(None, [unit.get(Receivable, self._debt_ids[-1]).finance_category_id])

    def draw(self) -> NewMoney:
        choose = self._random.choice
        amount = Decimal(choose((40, 40, 40, 60, -40)))
        paid_on = FIRST_DAY + timedelta(days=choose((0, 0, 5, 30, 200)))
        party_id = choose((None, None, *self._party_ids))
        is_held = amount > 0 and self._random.random() < 0.1
        transaction = Transaction(
            account_id=choose(self._account_ids),
            amount=amount,
            paid_on=paid_on,
            booked_on=None if is_held else paid_on,
            deposit_from=paid_on + timedelta(days=20) if is_held else None,
            party_id=party_id,
            guardian_id=choose((None, None, *self._party_ids[:2])) if party_id else None,
            payer="" if party_id else choose(("", "Anne Roux", "ROUX Anne", "Mairie")),
            method=choose((PaymentMethod.CHEQUE, PaymentMethod.CASH, PaymentMethod.UNKNOWN)),
            cheque_number=choose(("", "", "", "", "", "0071", "71", "72")),
        )
        destinations = (
            SplitDraft(amount, receivable_id=choose(self._debt_ids)),
            SplitDraft(amount, category_id=choose(self._category_ids)),
            SplitDraft(amount, account_id=choose(self._account_ids)),
        )
        return NewMoney(transaction, self._random.choices(destinations, weights=(3, 3, 1)))


def list_duplicates(unit: WriteUnit, money: NewMoney, *, is_on_statement: bool) -> list[tuple[int, DuplicateReason]]:
    """List every transaction that money may repeat: each copy of it is given the next one."""
    found = find_duplicates(unit.session, [money] * 40, is_on_statement=is_on_statement)
    return [(duplicate.transaction.id, duplicate.reason) for duplicate in found if duplicate]


@pytest.mark.release
@pytest.mark.parametrize("is_on_statement", [False, True])
def test_the_search_loses_no_duplicate(
    app: Application, monkeypatch: pytest.MonkeyPatch, is_on_statement: bool
) -> None:
    create_club(app)
    party_ids = [add_person(app, f"{name} Morel") for name in ("Anne", "Paul", "Emma", "Hugo")]

    with app.store.rehearse() as unit:
        source = RandomMoney(unit, party_ids, seed=int(is_on_statement))
        for _ in range(120):
            transaction, splits = source.draw()
            unit.add(transaction)
            unit.insert_rows(Split, [{"transaction_id": transaction.id, **split._asdict()} for split in splits])
        entries = [source.draw() for _ in range(120)]

        found = [list_duplicates(unit, money, is_on_statement=is_on_statement) for money in entries]
        book = unit.session.scalars(select(Transaction)).all()
        monkeypatch.setattr(duplicates, "_load_similar_transactions", lambda _session, _movements: book)
        expected = [list_duplicates(unit, money, is_on_statement=is_on_statement) for money in entries]

    assert found == expected
    assert Counter(reason for pairs in expected for _id, reason in pairs).keys() == set(DuplicateReason)
