"""Test that the ledger refuses invalid input, and that two users cannot settle one debt twice."""

from __future__ import annotations

import json
from concurrent.futures import Future, ThreadPoolExecutor
from datetime import date, timedelta
from decimal import Decimal
from pathlib import Path

import pytest
from sqlalchemy import text

from secretariat.application import Application
from secretariat.core.clock import read_system_date
from secretariat.core.errors import UserError, ValidationError
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.ledger.commands import SaveAccount, SaveReceivable, SaveTransaction, SplitDraft
from secretariat.features.ledger.rows.book import ReceivableFilter, TransactionFilter
from secretariat.features.ledger.rules.kinds import AccountKind, CategoryKey
from tests.helpers.commit_steps import run_before_commits
from tests.helpers.tables import dump_tables
from tests.helpers.workstations import other_workstation


@pytest.fixture
def book(app: Application) -> Application:
    app.association.create_association(CreateAssociation(name="Les Amis du Marais"))
    return app


def find_rent_id(app: Application) -> int:
    return next(row.id for row in app.ledger.categories() if row.key is CategoryKey.RENT)


def spend(app: Application, amount: str, on: date) -> int:
    split = SplitDraft(-Decimal(amount), category_id=find_rent_id(app))
    return app.ledger.save_transaction(SaveTransaction(paid_on=on, splits=(split,)))


def add_bill(app: Application) -> int:
    bill = SaveReceivable(
        called_on=app.today,
        amount=Decimal(-600),
        category_id=find_rent_id(app),
        description="Salle",
        counterparty="Mairie",
    )
    return app.ledger.save_receivable(bill)


def pay_bill(app: Application, bill_id: int, amount: int) -> int:
    return app.ledger.save_transaction(
        SaveTransaction(paid_on=app.today, splits=(SplitDraft(Decimal(-amount), bill_id),))
    )


def read_balances(app: Application) -> dict[str, Decimal]:
    return {row.name: row.balance for row in app.ledger.accounts() if row.balance}


@pytest.mark.both_databases
def test_an_opening_balance_includes_the_transactions_before_its_day(book: Application) -> None:
    spend(book, "100", date(2027, 3, 1))
    spend(book, "30", date(2027, 5, 1))
    book.ledger.save_account(SaveAccount(name="CIC", opening_balance=Decimal(1_200), opened_on=date(2027, 5, 1)))
    assert read_balances(book) == {"CIC": 1_170}


def test_an_opening_balance_is_absent_from_the_report_of_an_earlier_year(book: Application) -> None:
    first_on = book.ledger.report().period.first_on
    book.ledger.save_account(SaveAccount(name="CIC", opening_balance=Decimal(1_200), opened_on=first_on))
    assert [(row.opening, row.closing) for row in book.ledger.report(first_on.year - 1).accounts] == [(0, 0)]
    assert [(row.opening, row.closing) for row in book.ledger.report().accounts] == [(1_200, 1_200)]


@pytest.mark.both_databases
def test_a_transfer_moves_both_accounts_and_undo_restores_them(book: Application) -> None:
    savings_id = book.ledger.save_account(SaveAccount(name="Livret A", kind=AccountKind.SAVINGS))
    before = dump_tables(book.store)

    split = SplitDraft(Decimal(-400), account_id=savings_id)
    book.ledger.save_transaction(SaveTransaction(paid_on=book.today, splits=(split,)))
    assert read_balances(book) == {"Banque": -400, "Livret A": 400}
    assert [row.share for row in book.ledger.transactions(TransactionFilter(account_id=savings_id))] == [400]

    book.undo()
    assert dump_tables(book.store) == before


@pytest.mark.parametrize(
    ("amount", "days", "field"),
    [
        pytest.param("10", 1, "paid_on", id="tomorrow"),
        pytest.param("10", -4_000, "paid_on", id="over ten years ago"),
        pytest.param("0.005", 0, "amount", id="half a cent"),
        pytest.param("0", 0, "amount", id="zero"),
    ],
)
def test_an_impossible_date_or_amount_is_refused_beside_its_field(
    book: Application, amount: str, days: int, field: str
) -> None:
    with pytest.raises(ValidationError) as refused:
        spend(book, amount, book.today + timedelta(days=days))
    assert list(refused.value.errors) == [field]
    assert not book.ledger.transactions(TransactionFilter())


def test_a_bill_cannot_be_paid_beyond_what_is_left(book: Application) -> None:
    bill_id = add_bill(book)
    pay_bill(book, bill_id, 400)
    with pytest.raises(ValidationError) as refused:
        pay_bill(book, bill_id, 201)
    assert "200,00" in str(refused.value.errors["amount"])
    assert [row.balance for row in book.ledger.receivables(ReceivableFilter())] == [-200]


def test_the_only_cash_box_cannot_be_deleted(book: Application) -> None:
    with pytest.raises(ValidationError):
        book.ledger.delete_account(next(row.id for row in book.ledger.accounts() if row.kind is AccountKind.CASH))


def test_a_built_in_category_cannot_be_deleted(book: Application) -> None:
    with pytest.raises(UserError, match="Masquez-la"):
        book.ledger.delete_category(find_rent_id(book))


@pytest.mark.parametrize("target", [pytest.param("postgresql", marks=pytest.mark.postgresql)], indirect=True)
def test_the_second_user_who_pays_a_bill_waits_and_is_refused(
    book: Application, monkeypatch: pytest.MonkeyPatch
) -> None:
    bill_id = add_bill(book)
    second = list[Future[int]]()

    def start_second_user(unit: WriteUnit) -> None:
        second.append(pool.submit(pay_bill, other, bill_id, 600))
        while not unit.session.scalar(text("SELECT count(*) FROM pg_locks WHERE NOT granted")):
            assert not second[0].done(), "it did not wait"

    with other_workstation(book) as other, ThreadPoolExecutor() as pool:
        run_before_commits(book, start_second_user)
        pay_bill(book, bill_id, 600)
        with pytest.raises(ValidationError):
            second[0].result()
    assert read_balances(book) == {"Banque": -600}


@pytest.mark.release
def test_finance_commands_record_a_year_with_custom_accounts_and_categories(run, tmp_path: Path) -> None:
    file = tmp_path / "club.secretariat"
    year = read_system_date().year - 1
    run("new", file, "--name", "Club")
    finance = ("--db", file, "finance")
    on = ("--on", f"{year}-03-12")

    run(*finance, "account", "add", "CIC", "--kind", "bank", "--opening", "1200", "--on", f"{year}-01-01")
    run(*finance, "account", "add", "Livret A", "--kind", "savings", "--opening", "3000", "--on", f"{year}-01-01")
    run(*finance, "category", "add", "Buvette", "--kind", "income")
    run(*finance, "category", "add", "Assurance", "--kind", "expense")

    run(*finance, "income", "310", "--account", "cic", "--category", "Buvette", *on)
    run(*finance, "expense", "112.40", "--account", "CIC", "--category", "Assurance", *on, "--label", "MAIF")
    run(*finance, "transfer", "400", "--from", "CIC", "--to", "Livret A", *on)

    printed = json.loads(run(*finance, "report", "--year", year, "--json").out)
    assert [printed[key] for key in ("income", "expenses", "result")] == ["310.00", "112.40", "197.60"]
    assert printed["accounts"] == [
        {"name": "CIC", "opening": "1200.00", "closing": "997.60"},
        {"name": "Livret A", "opening": "3000.00", "closing": "3400.00"},
    ]
