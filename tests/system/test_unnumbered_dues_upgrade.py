"""Test that an income corrected into a due gets a number, also by the upgrade of a file at revision 0061."""

from contextlib import closing
from dataclasses import replace
from datetime import date
from decimal import Decimal
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.db.store import Store
from secretariat.features.ledger.commands import SaveTransaction, SplitDraft
from secretariat.features.ledger.models import Transaction
from secretariat.features.ledger.mutations import add_transaction
from secretariat.features.ledger.queries.accounts import load_default_account_id
from tests.helpers.renewing_club import RenewingClub
from tests.helpers.version_1_2_0 import unpack_file

pytestmark = pytest.mark.upgrade

DAY = date(2027, 2, 2)
AMOUNT = Decimal(40)
# Revision 0062 changed no table, so this makes a file of 0061 in which the club's last payment is an income.
LAST_PAYMENT_DAY = date(2026, 12, 25)
AT_0061 = (
    "UPDATE alembic_version SET version_num = '0061'",
    "UPDATE payment SET kind = 'other', number = NULL WHERE number = 'PAI-2026-0080'",
)


@pytest.fixture
def income(app: Application) -> SaveTransaction:
    """Pay Paul's due by a transaction without a number, and return the command that saves it unchanged."""
    paul = RenewingClub(app).paul
    (due,) = app.dues.member_dues(paul)
    splits = (SplitDraft(AMOUNT, due.id),)
    with app.store.write("Sample") as unit:
        account_id = load_default_account_id(unit.session)
        transaction = Transaction(account_id=account_id, paid_on=DAY, amount=AMOUNT, party_id=paul)
        add_transaction(unit, transaction, splits)
        return SaveTransaction(id=transaction.id, paid_on=DAY, splits=splits, party_id=paul, account_id=account_id)


def list_last_numbers(app: Application) -> list[str]:
    return [payment.number for payment in app.dues.payments(since=LAST_PAYMENT_DAY)]


def test_the_upgrade_gives_the_income_the_next_number(tmp_path: Path) -> None:
    with closing(Application(Store.open(unpack_file("club", tmp_path, *AT_0061)))) as app:
        assert list_last_numbers(app) == ["PAI-2026-0081"]
        with app.store.write("Sample") as unit:
            assert unit.take_number("PAI-2026") == 82


def test_the_upgrade_leaves_a_locked_income_as_it_is(tmp_path: Path) -> None:
    lock = "INSERT INTO books_lock VALUES (1, 1, '2026-12-25', '2026-12-26', 'Anne', 'accrual', NULL, '')"

    with closing(Application(Store.open(unpack_file("club", tmp_path, *AT_0061, lock)))) as app:
        assert list_last_numbers(app) == []


def test_the_label_of_a_locked_income_can_still_be_corrected(app: Application, income: SaveTransaction) -> None:
    app.closing.lock(DAY)

    app.ledger.save_transaction(replace(income, description="Virement"))

    assert not app.dues.payments(since=DAY)


def test_saving_the_income_again_numbers_it(app: Application, income: SaveTransaction) -> None:
    app.ledger.save_transaction(income)

    assert [payment.id for payment in app.dues.payments(since=DAY)] == [income.id]
