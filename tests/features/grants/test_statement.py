"""Test a grant's statement for its funder."""

from contextlib import closing
from datetime import date
from decimal import Decimal
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.core.registry import list_optional_features
from secretariat.db.store import Store
from secretariat.features.association.models import Association
from secretariat.features.grants.service import GrantsService
from secretariat.features.grants.statement import build_statement_tables
from secretariat.features.ledger.commands import RecordRefund, SaveReceivable
from secretariat.features.ledger.rules.kinds import AccountingBasis, CategoryKey
from secretariat.formats.table_reader import read_table
from tests.helpers.proofreading import extract_pdf_text
from tests.helpers.services.grants import TODAY, book, category_id, granted, pay

SPRING = date(2027, 3, 1)


@pytest.fixture
def grant_id(app: Application) -> int:
    """Return the id of a grant of 1 000 for 2026 and 2027, of which 400 were received."""
    with app.store.write("Sample") as unit:
        features = [feature.name for feature in list_optional_features()]
        unit.add(Association(id=1, name="Arvenne Numérique", enabled_features=features))
    grant_id = granted(app, 1000, year_to=2027)
    pay(app, grant_id, 400)
    return grant_id


def read_lines(app: Application, grant_id: int, title: str) -> dict[str, list[Decimal | None]]:
    """Return by label the amounts of one table, after checking that the list of expenses has the same total."""
    statement = app.service(GrantsService).statement(grant_id)
    assert -sum(row.share for row in app.ledger.transactions(statement.expense_filter)) == statement.spent
    (table,) = (table for table in build_statement_tables(statement) if table.title == title)
    return {line.label: [cell.amount for cell in line.cells] for line in table.lines}


@pytest.mark.both_databases
def test_the_statement_covers_all_the_years_with_bills_and_refunds(
    app: Application, grant_id: int, tmp_path: Path
) -> None:
    rent_id = book(app, -300, CategoryKey.RENT, grant_id=grant_id, description="Salle du forum")
    book(app, -50, CategoryKey.TRAVEL)
    bank_id = app.ledger.accounts()[0].id
    app.ledger.record_refund(
        RecordRefund(transaction_id=rent_id, amount=Decimal(20), refunded_on=SPRING, account_id=bank_id)
    )
    app.ledger.save_receivable(
        SaveReceivable(
            called_on=SPRING,
            amount=Decimal(-500),
            category_id=category_id(app, CategoryKey.PROFESSIONAL_FEES),
            description="Atelier",
            counterparty="Cabinet Roy",
            grant_id=grant_id,
        )
    )

    assert read_lines(app, grant_id, "Dépenses par catégorie") == {
        "Honoraires": [0, 500, 500],
        "Loyers et salles": [300, -20, 280],
        "Total des dépenses": [300, 480, 780],
    }
    assert list(read_lines(app, grant_id, "Résumé").values()) == [[1000], [1000], [400], [600], [780], [220]]
    assert len(app.ledger.report(2027).breakdown.parts) == 1

    service = app.service(GrantsService)
    assert service.write_statement_pdf(grant_id, tmp_path / "bilan.pdf") == 1
    text = extract_pdf_text(tmp_path / "bilan.pdf")
    assert all(part in text for part in ("Région", "Salle du forum", "Cabinet Roy", "780,00"))
    service.write_statement_workbook(grant_id, tmp_path / "bilan.xlsx")
    assert ("Total des dépenses", "300", "480", "780") in [
        row.cells for row in read_table(tmp_path / "bilan.xlsx").rows
    ]

    app.ledger.set_basis(AccountingBasis.CASH)
    assert service.statement(grant_id).spent == 280


def test_a_locked_expense_can_be_charged_to_a_grant(app: Application, grant_id: int) -> None:
    rent_id = book(app, -300, CategoryKey.RENT)
    app.closing.lock(date(2026, 12, 31))
    locked = app.ledger.report(2026)

    book(app, -300, CategoryKey.RENT, id=rent_id, grant_id=grant_id)

    assert app.service(GrantsService).statement(grant_id).spent == 300
    assert app.ledger.report(2026) == locked


def test_what_is_given_up_of_a_grant_is_no_expense_of_its_statement(app: Application, grant_id: int) -> None:
    book(app, -450, CategoryKey.RENT, grant_id=grant_id)
    app.service(GrantsService).give_up_remainder(grant_id, TODAY)

    summary = read_lines(app, grant_id, "Résumé")
    assert summary["Total des dépenses"] == [450]
    assert summary["Dépenses financées par d’autres ressources"] == [50]


def test_the_commands_charge_an_expense_and_print_the_statement(run, tmp_path: Path) -> None:
    file = tmp_path / "cluster.secretariat"
    run("new", file, "--name", "Arvenne")
    with closing(Store.open(file)) as store:
        granted(Application(store), 1000)

    options = ("--account", "Banque", "--category", "Honoraires", "--label", "Atelier", "--grant", "région")
    run("--db", file, "finance", "expense", "120", *options)
    printed = run("--db", file, "grants", "statement", "animation 2026", "--pdf", tmp_path / "bilan.pdf").out
    assert "880,00" in printed
    assert "Atelier" in extract_pdf_text(tmp_path / "bilan.pdf")
