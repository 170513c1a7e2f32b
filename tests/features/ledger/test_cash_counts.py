"""Test counting the cash box."""

import json
from datetime import date, timedelta
from decimal import Decimal
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.core.errors import UserError, ValidationError
from secretariat.core.questions import answering
from secretariat.features.ledger.commands import CountCash, SaveTransaction, SplitDraft
from secretariat.features.ledger.rows.book import TransactionFilter
from secretariat.features.ledger.rules.kinds import AccountKind, CategoryKey
from tests.helpers.club_year import FIRST_DAY, enter_club_year, find_category, record
from tests.helpers.tables import assert_undoable

COUNT_DAY = date(2026, 6, 30)
EVE = COUNT_DAY - timedelta(days=1)


@pytest.fixture
def cash_id(app: Application) -> int:
    """Return the id of a cash box that should hold 61.70."""
    enter_club_year(app)
    return next(row.id for row in app.ledger.accounts() if row.kind is AccountKind.CASH)


def count(cash_id: int, amount: str, on: date = COUNT_DAY) -> CountCash:
    return CountCash(account_id=cash_id, counted_on=on, amount=Decimal(amount))


def list_gaps(app: Application) -> list[tuple[str, Decimal]]:
    rows = app.ledger.transactions(TransactionFilter())
    return [(row.destinations, row.amount) for row in rows if row.description == "Écart de caisse"]


@pytest.mark.both_databases
def test_a_count_shows_the_gap_of_its_day_and_records_it_only_when_asked(app: Application, cash_id: int) -> None:
    record(app, "100", CategoryKey.SALES, date(2026, 7, 14), account_id=cash_id)
    assert app.ledger.compute_cash_gap(count(cash_id, "50")) == Decimal("-11.70")
    assert list_gaps(app) == []

    assert_undoable(app, lambda: app.ledger.record_cash_gap(count(cash_id, "50")))
    assert list_gaps(app) == [("Autres dépenses", Decimal("-11.70"))]
    assert next(row.balance for row in app.ledger.accounts() if row.id == cash_id) == 150


def test_counting_again_on_the_same_day_replaces_the_gap(app: Application, cash_id: int) -> None:
    app.ledger.record_cash_gap(count(cash_id, "50"))
    app.ledger.record_cash_gap(count(cash_id, "65"))
    assert list_gaps(app) == [("Autres recettes", Decimal("3.30"))]

    app.ledger.record_cash_gap(count(cash_id, "61.70"))
    assert list_gaps(app) == []


@pytest.mark.both_databases
def test_a_receipt_entered_late_gives_the_same_gap_as_on_time(app: Application, cash_id: int) -> None:
    app.ledger.record_cash_gap(count(cash_id, "50"))
    record(app, "5", CategoryKey.SALES, COUNT_DAY, account_id=cash_id)  # sold after the count

    assert_undoable(app, lambda: record(app, "-10", CategoryKey.SUPPLIES, EVE, account_id=cash_id))
    assert list_gaps(app) == [("Autres dépenses", Decimal("-1.70"))]

    assert_undoable(app, lambda: record(app, "-1.70", CategoryKey.POSTAGE, EVE, account_id=cash_id))
    assert list_gaps(app) == []


def test_a_receipt_of_the_day_of_a_count_corrects_its_gap_if_it_came_before(app: Application, cash_id: int) -> None:
    app.ledger.record_cash_gap(count(cash_id, "50"))

    with answering(lambda _question: True):
        assert_undoable(app, lambda: record(app, "-10", CategoryKey.SUPPLIES, COUNT_DAY, account_id=cash_id))
    assert list_gaps(app) == [("Autres dépenses", Decimal("-1.70"))]

    with answering(lambda _question: False):
        record(app, "5", CategoryKey.SALES, COUNT_DAY, account_id=cash_id)
    with answering(lambda question: pytest.fail(question.title)):
        record(app, "-1", CategoryKey.POSTAGE, EVE, account_id=cash_id)
    assert list_gaps(app) == [("Autres dépenses", Decimal("-0.70"))]
    assert next(row.balance for row in app.ledger.accounts() if row.id == cash_id) == 55


def test_a_receipt_from_before_a_count_is_refused_once_cash_of_that_day_follows_it(
    app: Application, cash_id: int
) -> None:
    app.ledger.record_cash_gap(count(cash_id, "50"))
    record(app, "5", CategoryKey.SALES, COUNT_DAY, account_id=cash_id)

    with answering(lambda _question: True), pytest.raises(UserError, match="comptez de nouveau"):
        record(app, "-10", CategoryKey.SUPPLIES, COUNT_DAY, account_id=cash_id)


def test_a_gap_that_was_typed_over_no_longer_follows_its_count(app: Application, cash_id: int) -> None:
    app.ledger.record_cash_gap(count(cash_id, "50"))
    gap = app.ledger.transactions(TransactionFilter(account_id=cash_id))[0]
    split = SplitDraft(Decimal(-11), category_id=find_category(app, CategoryKey.OTHER_EXPENSES))
    app.ledger.save_transaction(
        SaveTransaction(id=gap.id, paid_on=COUNT_DAY, splits=(split,), account_id=cash_id, description=gap.description)
    )

    assert list_gaps(app) == [("Autres dépenses", -11)]


def test_a_count_is_refused_before_the_opening_balance_in_the_future_and_in_a_locked_year(
    app: Application, cash_id: int
) -> None:
    app.closing.lock(date(2026, 8, 31))
    for day in (FIRST_DAY - timedelta(days=1), app.today + timedelta(days=1), COUNT_DAY):
        with pytest.raises(ValidationError) as refusal:
            app.ledger.record_cash_gap(count(cash_id, "50", day))
        assert set(refusal.value.errors) == {"counted_on"}


@pytest.mark.release
def test_the_command_shows_the_gap_and_records_it_with_an_option(run, tmp_path: Path) -> None:
    file = tmp_path / "club.secretariat"
    run("new", file, "--name", "Club")
    finance = ("--db", file, "finance")
    run(*finance, "account", "add", "Caisse", "--kind", "cash", "--opening", "100")

    assert "Il manque 2,50" in run(*finance, "count", "97,50", "--account", "Caisse").out
    assert json.loads(run(*finance, "report", "--json").out)["expenses"] == "0.00"
    run(*finance, "count", "97,50", "--account", "Caisse", "--record")
    assert json.loads(run(*finance, "report", "--json").out)["expenses"] == "2.50"
