"""Add each year's transactions and report, the receipts and the bank's files to the full export."""

from functools import partial

from sqlalchemy import func, select

from secretariat.core.i18n import N_, _
from secretariat.features.association.export_archive import FULL_EXPORT, ArchivePath, ExportArchive
from secretariat.features.association.queries import load_financial_years
from secretariat.features.association.rules.financial_years import FinancialYear
from secretariat.features.ledger import FEATURE
from secretariat.features.ledger.bank_models import BankLine, BankStatement
from secretariat.features.ledger.models import Receivable, Transaction
from secretariat.features.ledger.queries.accounts import load_account_rows
from secretariat.features.ledger.queries.financial_report import load_financial_report
from secretariat.features.ledger.queries.transactions import load_transaction_rows
from secretariat.features.ledger.report_documents import write_financial_report_workbook
from secretariat.features.ledger.report_printing import render_financial_report
from secretariat.features.ledger.rows.book import TransactionFilter


def load_exported_years(archive: ExportArchive) -> list[FinancialYear]:
    """Load the financial years from the first to the last date of the book, which may be in the future."""
    days = []
    for column in (Transaction.booked_on, Transaction.paid_on, Receivable.called_on, BankLine.booked_on):
        bounds = archive.session.execute(select(func.min(column), func.max(column))).one()
        days += [day for day in bounds if day]

    if not days:
        return []
    return load_financial_years(archive.session).list_between(min(days), max(*days, archive.today))


def get_year_folder(year: FinancialYear) -> ArchivePath:
    """Return the folder of a financial year in the export."""
    return (_("Accounts"), year.label)


@FULL_EXPORT.implement(FEATURE)
def _export_years(archive: ExportArchive) -> None:
    session = archive.session
    archive.add_rows(
        (_("Accounts"), _("Balances")),
        load_account_rows(session),
        {
            N_("Account"): lambda row: row.name,
            N_("Opening balance"): lambda row: row.opening_balance,
            N_("Date"): lambda row: row.opened_on,
            N_("Current balance"): lambda row: row.balance,
        },
    )

    for year in load_exported_years(archive):
        folder = get_year_folder(year)
        archive.add_rows(
            (*folder, _("Transactions")),
            load_transaction_rows(session, TransactionFilter(first_on=year.starts_on, last_on=year.ends_on)),
            {
                N_("Date"): lambda row: row.booked_on,
                N_("Number"): lambda row: row.number,
                N_("Description"): lambda row: row.description,
                N_("Name"): lambda row: row.name,
                N_("Category"): lambda row: row.destinations,
                N_("Account"): lambda row: row.account,
                N_("Amount"): lambda row: row.amount,
                N_("Cancelled"): lambda row: row.is_cancelled or None,
                N_("Cheque number"): lambda row: row.cheque_number,
                N_("Note"): lambda row: row.note,
                N_("Supporting document"): lambda row: row.receipt_name,
            },
        )

        if year.starts_on <= archive.today:
            report = load_financial_report(session, year.key, archive.today)
            name = _("Financial report")
            archive.add_document((*folder, f"{name}.pdf"), partial(render_financial_report, session, report))
            archive.add_document((*folder, f"{name}.xlsx"), partial(write_financial_report_workbook, report=report))


@FULL_EXPORT.implement(FEATURE)
def _export_files(archive: ExportArchive) -> None:
    years = load_financial_years(archive.session)
    receipts = (
        select(
            func.coalesce(Transaction.booked_on, Transaction.paid_on),
            Transaction.number,
            Transaction.receipt_name,
            Transaction.receipt_digest,
        ).where(Transaction.receipt_digest.is_not(None)),
        select(Receivable.called_on, Receivable.reference, Receivable.receipt_name, Receivable.receipt_digest).where(
            Receivable.receipt_digest.is_not(None)
        ),
    )

    for query in receipts:
        for day, number, name, digest in archive.session.execute(query):
            folder = (*get_year_folder(years.find(day)), _("Supporting documents"))
            archive.add_attachment((*folder, f"{day} {number or ''} {name}"), digest)

    for statement in archive.session.scalars(select(BankStatement).order_by(BankStatement.id)):
        name = f"{statement.last_on} {statement.file_name}"
        archive.add_attachment((_("Accounts"), _("Original statements"), name), statement.digest)
