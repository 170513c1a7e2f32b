"""Test the closing issues, summaries and statements that the accounts give to the accountant."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from pathlib import Path

from secretariat.application import Application
from secretariat.features.bank.service import BankService
from secretariat.features.closing.documents.export_tables import build_accounting_tables
from secretariat.features.closing.rows import AccountingDocumentKind, ClosingIssueKind
from secretariat.features.closing.text import format_closing_issue
from secretariat.features.ledger.rules.kinds import PaymentMethod
from tests.helpers.pdf.pdf_samples import flat
from tests.helpers.services.accounting_sample import YEAR, files_in, pay, statement
from tests.helpers.services.bank_sample import statement as bank_file
from tests.helpers.services.dues_sample import prepare_with_dues


def test_bank_money_without_any_statement_is_a_closing_issue(app: Application) -> None:
    members = prepare_with_dues(app)

    def lacks_statement() -> bool:
        return ClosingIssueKind.NO_STATEMENT in {gap.lack for gap in app.closing.accounts(YEAR).issues}

    pay(app, members["Caillou"], 300, method=PaymentMethod.CASH)
    assert not lacks_statement()

    pay(app, members["Brume"], 600)
    assert lacks_statement()

    statement(app, (app.today, "VIR BRUME", 600))
    assert not lacks_statement()


def test_the_issue_of_unmatched_lines_states_income_and_expenses_separately(app: Application) -> None:
    prepare_with_dues(app)
    statement(app, (date(2027, 5, 3), "VIR INCONNU", 250), (date(2027, 5, 4), "PRLV LOYER", -900))

    accounts = app.closing.accounts(YEAR)
    (gap,) = (gap for gap in accounts.issues if gap.lack is ClosingIssueKind.LINES)
    assert (
        flat(format_closing_issue(gap, "EUR")[1])
        == "250,00 € encaissés et 900,00 € dépensés à rapprocher de vos comptes"
    )
    assert gap.amount == Decimal(-650)
    assert (
        flat(build_accounting_tables(accounts)[AccountingDocumentKind.LINES].detail)
        == "2 lignes de relevé, dont 2 à rapprocher"
    )


def test_the_archive_holds_the_original_statements_of_its_period(app: Application, tmp_path: Path) -> None:
    prepare_with_dues(app)
    statements = [bank_file(f"{day};VIR BRUME;;600,00") for day in ("15/12/2026", "15/03/2027", "15/04/2027")]

    # December's statement is before the period. March's is imported twice.
    for content in (*statements, statements[1]):
        app.service(BankService).import_file(content, file_name="../export.csv")

    def export_originals(*pieces: AccountingDocumentKind) -> list[bytes]:
        app.closing.export_archive(tmp_path / "a.zip", YEAR, pieces)
        attachments = {name: content for name, content in files_in(tmp_path / "a.zip").items() if "/" in name}

        # The folder in the imported name must not reach the archive.
        assert all(name.count("/") == 1 for name in attachments)
        return list(attachments.values())

    assert export_originals(AccountingDocumentKind.LINES) == statements[1:]
    assert export_originals(AccountingDocumentKind.DUES) == []

    # Undo the two exports, then the import of April's statement.
    for _step in range(3):
        app.undo()
    assert export_originals(AccountingDocumentKind.LINES) == statements[1:2]
