"""Manage accounts, categories, transactions, and the receivables that no other feature owns."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable
from datetime import date
from decimal import Decimal
from pathlib import Path
from typing import TYPE_CHECKING

from sqlalchemy import select

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _, document_language, for_document, for_screen
from secretariat.core.locale_formatting import format_money
from secretariat.core.money import check_amount
from secretariat.db.attachments import load_attachment_content
from secretariat.db.id_chunks import iter_id_filters
from secretariat.db.unit_of_work import WriteUnit
from secretariat.db.version_conflicts import check_value_unchanged
from secretariat.features.association.base_service import BaseService, query_method
from secretariat.features.association.queries import (
    load_association,
    load_currency,
    load_financial_years,
)
from secretariat.features.ledger.bank_matches import release_lines
from secretariat.features.ledger.cash_counts import load_cash_gap, record_cash_count
from secretariat.features.ledger.chart import (
    add_or_update_account,
    check_kind_remains,
    check_name_is_free,
    find_free_category_number,
)
from secretariat.features.ledger.commands import (
    CountCash,
    ReceiptFile,
    RecordRefund,
    SaveAccount,
    SaveFinanceCategory,
    SaveReceivable,
    SaveTransaction,
    SaveTreasurerComment,
    SplitDraft,
    WaiveClaim,
)
from secretariat.features.ledger.corrections import (
    ask_new_fact_date,
    choose_change_date,
    load_amount_date,
)
from secretariat.features.ledger.duplicates import get_payer_name
from secretariat.features.ledger.field_checks import check_book_date, check_field_amount
from secretariat.features.ledger.models import (
    Account,
    Budget,
    ClaimWaiver,
    Credit,
    FinanceCategory,
    Payment,
    Receivable,
    ReceivableAdjustment,
    Refund,
    Split,
    Transaction,
    TreasurerComment,
)
from secretariat.features.ledger.mutations import (
    add_receivable,
    add_transaction,
)
from secretariat.features.ledger.overpaid_sales import offer_overpayment_as_credit
from secretariat.features.ledger.queries.accounts import (
    load_account_rows,
    load_category_id,
    load_category_rows,
    load_imported_account_ids,
)
from secretariat.features.ledger.queries.consistency import count_unbalanced_transactions
from secretariat.features.ledger.queries.entries import load_accounting_basis
from secretariat.features.ledger.queries.financial_report import load_book_years, load_financial_report
from secretariat.features.ledger.queries.invoices import load_invoice_rows
from secretariat.features.ledger.queries.receivable_balances import load_amount_and_paid
from secretariat.features.ledger.queries.receivables import load_receivable_rows
from secretariat.features.ledger.queries.result_parts import load_grant_names
from secretariat.features.ledger.queries.transactions import load_transaction_rows
from secretariat.features.ledger.recording import (
    add_refund_transaction,
    record_typed_transaction,
    set_receipt,
    withdraw_transaction,
)
from secretariat.features.ledger.report_printing import render_financial_report
from secretariat.features.ledger.rows.financial_report import FinancialReport
from secretariat.features.ledger.rules.errors import NotEditableError
from secretariat.features.ledger.rules.kinds import (
    STATEMENT_ACCOUNT_KINDS,
    ZERO,
    AccountingBasis,
    AdjustmentKind,
    BudgetSource,
    CategoryKey,
    ReceivableKind,
)
from secretariat.features.members.queries.dues_options import load_class_names

if TYPE_CHECKING:
    from secretariat.pdf.atomic_file_output import Target

UNDO_PAYMENT = "finance.cancel_payment"


class LedgerService(BaseService):
    """Read and change the book; each public method is one action or one query."""

    accounts = query_method(load_account_rows)
    basis = query_method(load_accounting_basis)
    categories = query_method(load_category_rows)
    transactions = query_method(load_transaction_rows)
    receivables = query_method(load_receivable_rows)
    class_names = query_method(load_class_names)
    grant_names = query_method(load_grant_names)
    count_unbalanced = query_method(count_unbalanced_transactions)

    def save_account(self, command: SaveAccount) -> int:
        """Add or update an account and return its id. Raises ``ValidationError``."""
        with self._store.write(N_("Account saved: {name}"), name=command.name) as unit:
            return add_or_update_account(unit, command)

    def save_accounts(self, commands: Iterable[SaveAccount]) -> None:
        """Save the opening balances of several accounts as one action. Raises ``ValidationError``."""
        with self._store.write(N_("Opening balances saved")) as unit:
            for command in commands:
                add_or_update_account(unit, command)

    def delete_account(self, account_id: int) -> None:
        """Delete an account that was never used. Raises ``UserError``."""
        with self._store.write() as unit:
            account = unit.get(Account, account_id)
            unit.label(N_("Account deleted: {name}"), name=account.display_name)
            check_kind_remains(account, unit.session.scalars(select(Account)).all(), "name")
            unit.delete(account, while_used=NotEditableError(N_("This account has transactions. Close it instead.")))

    def save_category(self, command: SaveFinanceCategory) -> int:
        """Add or update a category and return its id. Raises ``ValidationError``."""
        with self._store.write(N_("Category saved: {name}"), name=command.name) as unit:
            others = select(FinanceCategory).where(FinanceCategory.kind == command.kind)
            if command.id is not None:
                others = others.where(FinanceCategory.id != command.id)
            check_name_is_free(command.name, unit.session.scalars(others))

            if command.id is None:
                category = FinanceCategory()
            else:
                category = unit.edit(FinanceCategory, command.id, command.version)
            if category.key is not None and category.kind is not command.kind:
                message = N_(
                    "An income category cannot become an expense category, or the reverse. Add another category."
                )
                raise ValidationError({"kind": UserError(message)})

            free_number = find_free_category_number(unit.session, command.kind)
            usual_number = category.ledger_number if category.kind is command.kind else free_number

            # A built-in category that keeps its label stores no name, so that it is still translated.
            keeps_label = category.key is not None and for_screen(_(category.key.label)) == command.name
            category.name = "" if keeps_label else command.name
            category.kind = command.kind
            category.is_hidden = command.is_hidden
            category.ledger_number = command.ledger_number or usual_number
            return unit.add(category).id

    def delete_category(self, category_id: int) -> None:
        """Delete a category that the user added and never used, with its budgets. Raises ``NotEditableError``."""
        with self._store.write() as unit:
            category = unit.get(FinanceCategory, category_id)
            unit.label(N_("Category deleted: {name}"), name=category.display_name)
            refusal = NotEditableError(N_("This category cannot be deleted. Hide it instead."))
            if category.key is not None:
                raise refusal

            for budget in unit.session.scalars(select(Budget).where(Budget.category_id == category_id)).all():
                unit.delete(budget)
            unit.delete(category, while_used=refusal)

    def save_transaction(self, command: SaveTransaction) -> int:
        """Record or correct a transaction and return its id. Raises like :func:`record_transaction`."""
        with self._store.write() as unit:
            transaction = record_typed_transaction(unit, command)

            if command.id is not None:
                message = N_("Transaction of {amount} corrected")
            elif all(split.account_id for split in command.splits):
                message = N_("Transfer of {amount} recorded")
            elif command.amount > 0:
                message = N_("Income of {amount} recorded")
            else:
                message = N_("Expense of {amount} recorded")
            unit.label(message, amount=format_money(abs(command.amount), load_currency(unit.session)))

            if command.id is None and transaction.number:
                unit.set_undo_handler(UNDO_PAYMENT, id=transaction.id)
            return transaction.id

    def record_refund(self, command: RecordRefund) -> int:
        """Record the refund of an expense or an income in its category, and return its id. Raises ``UserError``."""
        with self._store.write() as unit:
            refund = add_refund_transaction(unit, command)
            amount = format_money(command.amount, load_currency(unit.session))
            unit.label(N_("Refund of {amount} recorded"), amount=amount)
            if refund.number:
                unit.set_undo_handler(UNDO_PAYMENT, id=refund.id)
            return refund.id

    def delete_transactions(self, transaction_ids: Collection[int]) -> None:
        """Delete transactions, all or none; a numbered payment is cancelled instead. Raises ``NotEditableError``."""
        with self._store.write(N_("Transaction deleted")) as unit:
            if len(transaction_ids) > 1:
                unit.label(N_("{count} transactions deleted"), count=len(transaction_ids))
            elif transaction_ids:
                _label_cancelled_payment(unit, unit.get(Transaction, next(iter(transaction_ids))))
            release_lines(unit, transaction_ids)
            for transaction_id in transaction_ids:
                _report_restored_credit(unit, unit.get(Transaction, transaction_id))
                withdraw_transaction(unit, {"id": transaction_id})

    def set_cleared(self, transaction_ids: Collection[int], is_cleared: bool, account_id: int | None = None) -> None:
        """Tick or untick transactions against a statement; a deposited cheque stands for its slip.

        For a transfer, ``account_id`` chooses the side; by default it is the one that a bank statement shows.
        """
        with self._store.write(N_("Ticked on the statement") if is_cleared else N_("Tick removed")) as unit:
            at_bank = set(unit.session.scalars(select(Account.id).where(Account.kind.in_(STATEMENT_ACCOUNT_KINDS))))
            imported_ids = load_imported_account_ids(unit.session)
            transactions = _load_transactions(unit, transaction_ids)
            slips = _load_transactions(unit, {row.slip_id for row in transactions.values() if row.slip_id})
            transfers = _load_transfers(unit, {*transactions, *slips})
            for transaction in transactions.values():
                side_ids = at_bank if account_id is None else {account_id}
                if transaction.slip_id is not None:
                    transaction = slips[transaction.slip_id]
                    side_ids = at_bank

                other_sides = []
                if transaction.account_id not in side_ids:
                    other_sides = [split for split in transfers[transaction.id] if split.account_id in side_ids]
                for side in other_sides or (transaction,):
                    if side.account_id in imported_ids:
                        raise UserError(N_("The statements of this account are imported. Match their lines in “Bank”."))
                    side.is_cleared = is_cleared

    def attach_receipt(self, record_id: int, receipt: ReceiptFile, *, is_receivable: bool = False) -> None:
        """Keep a file with a transaction or a receivable, or remove it; this is allowed in a locked period."""
        with self._store.write(N_("Receipt attached") if receipt.content else N_("Receipt removed")) as unit:
            record = unit.get(Receivable, record_id) if is_receivable else unit.get(Transaction, record_id)
            set_receipt(unit, record, receipt)

    def receipt(self, record_id: int, *, is_receivable: bool = False) -> ReceiptFile:
        """Load the file kept with a transaction or a receivable. Raises ``NotFoundError``."""
        with self._store.read() as unit:
            record = unit.get(Receivable, record_id) if is_receivable else unit.get(Transaction, record_id)
            content = load_attachment_content(unit.session, record.receipt_digest or "")
            return ReceiptFile(name=record.receipt_name, content=content)

    def save_receivable(self, command: SaveReceivable) -> int:
        """Record or correct a sale, a promise, a bill or an expense claim, and return its id.

        Raises ``ValidationError``, or ``NotEditableError`` if another feature owns it or it has an invoice.
        """
        with self._store.write(N_("Saved: {name}"), name=command.description) as unit:
            amount = check_field_amount(unit, "amount", command.amount)
            check_book_date(command.called_on, self._today(unit), "called_on")
            receivable = Receivable() if command.id is None else _lock_own_receivable(unit, command.id, command.version)

            adjusted_amount, paid = (
                (ZERO, ZERO) if command.id is None else load_amount_and_paid(unit.session, command.id)
            )
            if command.id is not None and 0 < amount < adjusted_amount:
                paid -= offer_overpayment_as_credit(unit, receivable, amount)

            # A ratio also suits bills, whose amounts are negative, and refuses a change of sign.
            if paid and not 0 < paid / amount <= 1:
                message = N_("{paid} are paid already: the amount cannot be lower.")
                paid_text = format_money(abs(paid), load_currency(unit.session))
                raise ValidationError({"amount": UserError(message, paid=paid_text)})

            # The user typed the adjusted total, whereas the column holds the amount before adjustments.
            receivable.amount = (receivable.amount or ZERO) + amount - adjusted_amount
            receivable.finance_category_id = unit.get(FinanceCategory, command.category_id).id
            receivable.taxation = command.taxation
            receivable.description = command.description
            receivable.event_id = command.event_id
            receivable.activity_id = command.activity_id
            receivable.grant_id = command.grant_id
            receivable.party_id = command.party_id
            receivable.counterparty = "" if command.party_id else command.counterparty
            receivable.called_on = command.called_on
            receivable.starts_on = command.called_on
            receivable.ends_on = command.called_on
            receivable.due_on = command.due_on or command.called_on

            if command.receipt is not None:
                set_receipt(unit, receivable, command.receipt)

            return receivable.id or add_receivable(unit, receivable, "REC" if amount > 0 else "DEP").id

    def waive_claim(self, command: WaiveClaim) -> int:
        """Settle what is left of a claim by a gift, and return the transaction's id. Raises ``UserError``."""
        with self._store.write() as unit:
            unit.session.execute(select(Receivable.id).where(Receivable.id == command.id).with_for_update())
            claim = unit.load(Receivable, command.id, command.version)
            amount, paid = load_amount_and_paid(unit.session, claim.id)
            given = paid - amount
            if claim.cancelled_on or amount >= 0 or given <= 0:
                raise NotEditableError(N_("Nothing is left to pay on {reference}."), reference=claim.reference)
            check_book_date(command.paid_on, self._today(unit), "paid_on", earliest=claim.called_on)

            unit.label(N_("Expenses waived: {subject}"), subject=claim.description)
            waiver = ClaimWaiver(
                paid_on=command.paid_on,
                amount=ZERO,
                description=claim.description,
                party_id=claim.party_id,
                payer=claim.counterparty,
            )
            gift = SplitDraft(given, category_id=load_category_id(unit.session, CategoryKey.GIFTS))
            return add_transaction(unit, waiver, [SplitDraft(-given, claim.id), gift]).id

    def cancel_receivable(self, receivable_id: int, changed_on: date | None = None) -> None:
        """Cancel what is left of a sale, a promise, a bill or a claim: given up on a date, or else as a mistake.

        Raises ``NotEditableError`` or ``ValidationError``.
        """
        with self._store.write() as unit:
            receivable = _lock_own_receivable(unit, receivable_id)
            fact_on = load_amount_date(unit, receivable)
            given_up_on = ask_new_fact_date(unit, fact_on, changed_on)
            on = choose_change_date(unit, fact_on, given_up_on or fact_on)

            unit.label(N_("No longer owed: {name}"), name=receivable.description)
            amount, paid = load_amount_and_paid(unit.session, receivable_id)

            if not paid:
                if receivable.cancelled_on is None:
                    receivable.cancelled_on = on
                    receivable.is_corrected = given_up_on is None
            elif paid != amount:
                unit.add(
                    ReceivableAdjustment(
                        receivable_id=receivable_id,
                        kind=AdjustmentKind.REDUCTION,
                        amount=paid - amount,
                        noted_on=on,
                        is_waiver=given_up_on is not None,
                    )
                )
                unit.touch(receivable)

    def report(self, year: int | None = None, basis: AccountingBasis | None = None) -> FinancialReport:
        """Load the report of the financial year whose key is ``year``, by default the current one."""
        with self._store.read() as unit:
            today = self._today(unit)
            if year is None:
                current_year, *_earlier = load_book_years(unit.session, today)
                year = current_year.key
            return load_financial_report(unit.session, year, today, basis)

    @document_language()
    def write_report_pdf(self, report: FinancialReport, target: Target) -> int:
        """Write the financial report as a PDF and return the page count. Raises ``PdfWriteError``."""
        with self._store.read() as unit:
            return render_financial_report(unit.session, for_document(report), target)

    @document_language()
    def write_report_workbook(self, report: FinancialReport, target: Path) -> None:
        from secretariat.features.ledger.report_documents import write_financial_report_workbook

        write_financial_report_workbook(target, for_document(report))

    def set_budget(self, category_id: int, year: int, amount: Decimal | None) -> None:
        """Set or, with None, remove a category's budget for the financial year whose key is ``year``.

        Raises ``UserError`` if the amount is negative or does not suit the currency.
        """
        with self._store.write() as unit:
            category = unit.get(FinanceCategory, category_id)
            label = load_financial_years(unit.session).get(year).label
            unit.label(N_("Budget {year} saved: {name}"), year=label, name=category.display_name)

            budget = unit.session.scalar(select(Budget).filter_by(category_id=category_id, year=year))
            if amount is None:
                if budget is not None:
                    unit.delete(budget)
                return

            if amount < 0:
                raise UserError(N_("Enter the budget without a minus sign, even for an expense."))
            budget = budget or Budget(category_id=category_id, year=year)
            budget.amount = check_amount(amount, load_currency(unit.session))
            unit.add(budget)

    def start_budget(self, year: int, source: BudgetSource) -> None:
        """Fill the empty lines of a financial year's budget from the budget or the result of the year before.

        Raises ``UserError`` if that adds no line.
        """
        with self._store.write() as unit:
            session = unit.session
            years = load_financial_years(session)
            planned_year = years.get(year)
            unit.label(N_("Budget {year} started from the previous year"), year=planned_year.label)

            report = load_financial_report(session, years.find_previous(planned_year).key, self._today(unit))
            amounts = report.propose_budget(source, is_next=True)
            typed_ids = {row.id for row in report.categories if row.next_budget is not None}
            if amounts.keys() <= typed_ids:
                raise UserError(N_("The previous year has no amount to add to this budget."))
            for category_id, amount in amounts.items():
                if category_id not in typed_ids:
                    unit.add(Budget(category_id=category_id, year=planned_year.key, amount=amount))

    def compute_cash_gap(self, command: CountCash) -> Decimal:
        """Return the sum counted less the cash box's balance, and record nothing. Raises ``ValidationError``."""
        with self._store.read() as unit:
            return load_cash_gap(unit.session, command, self._today(unit))

    def record_cash_gap(self, command: CountCash) -> Decimal:
        """Record the gap of a cash count as a sundry income or expense, and return it. Raises ``ValidationError``."""
        with self._store.write() as unit:
            gap = record_cash_count(unit, command)
            unit.label(N_("Cash box counted: gap of {amount}"), amount=format_money(gap, load_currency(unit.session)))
            return gap

    def save_report_comment(self, command: SaveTreasurerComment) -> None:
        """Save a financial year's comment, even if that year is locked. Raises ``StaleRecordError``."""
        with self._store.write(N_("Comment on the financial report saved")) as unit:
            comment = unit.session.scalar(select(TreasurerComment).filter_by(year=command.year))
            check_value_unchanged(command.over, comment.text if comment else "")
            comment = comment or TreasurerComment(year=command.year)
            comment.text = command.text.strip()
            unit.add(comment)

    def set_basis(self, basis: AccountingBasis) -> None:
        """Choose when income and expenses count in the financial report, for the years that are not locked."""
        is_cash = basis is AccountingBasis.CASH
        message = N_("The report counts only what is paid") if is_cash else N_("The report counts unpaid amounts too")
        with self._store.write(message) as unit:
            load_association(unit.session).accounting_basis = basis.value


def _label_cancelled_payment(unit: WriteUnit, transaction: Transaction) -> None:
    """Name the payer and the amount in the action's label, if the transaction is somebody's payment."""
    if isinstance(transaction, Payment) and (name := get_payer_name(unit, transaction)):
        amount = format_money(transaction.amount, load_currency(unit.session))
        unit.label(N_("Payment of {amount} cancelled for {name}"), amount=amount, name=name)


def _report_restored_credit(unit: WriteUnit, transaction: Transaction) -> None:
    """Tell the user, before a refund of credit is deleted, that its payer gets the credit back."""
    if not isinstance(transaction, Refund):
        return

    query = select(Split.amount).join(Credit, Credit.id == Split.receivable_id)
    if refunded := unit.session.scalar(query.where(Split.transaction_id == transaction.id)):
        name = get_payer_name(unit, unit.get(Transaction, transaction.payment_id))
        amount = format_money(-refunded, load_currency(unit.session))
        unit.notices.append(_("{name} has a credit of {amount} again.", name=name, amount=amount))


def _lock_own_receivable(unit: WriteUnit, receivable_id: int, version: int | None = None) -> Receivable:
    receivable = unit.edit(Receivable, receivable_id, version)
    if receivable.kind is not ReceivableKind.OTHER:
        raise NotEditableError(N_("To change this amount, open its due, event or grant."))
    for invoice in load_invoice_rows(unit.session, receivable_ids=(receivable_id,)):
        if invoice.is_active:
            raise NotEditableError(
                N_("Invoice {number} was issued for {reference}. Cancel it with a credit note first."),
                reference=receivable.reference,
                number=invoice.number,
            )
    return receivable


def _load_transactions(unit: WriteUnit, ids: Collection[int]) -> dict[int, Transaction]:
    """Load transactions by id. Raises ``NotFoundError`` if one no longer exists."""
    found: dict[int, Transaction] = {}
    for condition in iter_id_filters(Transaction.id, ids):
        found |= {row.id: row for row in unit.session.scalars(select(Transaction).where(condition))}
    return {id_: found.get(id_) or unit.get(Transaction, id_) for id_ in ids}


def _load_transfers(unit: WriteUnit, transaction_ids: Collection[int]) -> defaultdict[int, list[Split]]:
    """Load by transaction id the splits that move money to another account."""
    transfers = defaultdict(list)
    for condition in iter_id_filters(Split.transaction_id, transaction_ids):
        for split in unit.session.scalars(select(Split).where(condition, Split.account_id.is_not(None))):
            transfers[split.transaction_id].append(split)
    return transfers
