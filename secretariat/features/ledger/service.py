"""Manage accounts, categories, transactions, and the receivables that no other feature owns."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal
from itertools import count
from pathlib import Path
from typing import TYPE_CHECKING, Any, NamedTuple

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.date_arithmetic import add_months
from secretariat.core.errors import UserError, ValidationError
from secretariat.core.file_names import guess_media_type
from secretariat.core.i18n import N_, _, document_language, for_document, for_screen
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.core.money import check_amount
from secretariat.core.text_normalization import collapse_spaces, name_key
from secretariat.db.attachments import load_attachment_content, store_attachment
from secretariat.db.unit_of_work import WriteUnit
from secretariat.db.version_conflicts import check_value_unchanged
from secretariat.features.association.base_service import BaseService, query_method
from secretariat.features.association.queries import (
    load_association,
    load_association_detail,
    load_currency,
    load_financial_years,
    load_first_unlocked_date,
    load_logo,
    load_today,
)
from secretariat.features.ledger.bank_matches import release_lines
from secretariat.features.ledger.commands import (
    ReceiptFile,
    RecordRefund,
    SaveAccount,
    SaveFinanceCategory,
    SaveReceivable,
    SaveTransaction,
    SaveTreasurerComment,
    SplitDraft,
    WaiveClaim,
    clean_cheque_number,
)
from secretariat.features.ledger.corrections import (
    ask_new_fact_date,
    choose_change_date,
    load_amount_date,
)
from secretariat.features.ledger.duplicates import check_new_cheques, confirm_repeated_transaction, get_payer_name
from secretariat.features.ledger.models import (
    Account,
    Budget,
    ClaimWaiver,
    ConversionNote,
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
    add_account,
    add_receivable,
    add_transaction,
    delete_transaction,
    replace_splits,
)
from secretariat.features.ledger.opening_dates import confirm_early_bank_money
from secretariat.features.ledger.queries.accounts import (
    load_account_balances,
    load_account_id_for,
    load_account_rows,
    load_category_id,
    load_category_rows,
)
from secretariat.features.ledger.queries.consistency import count_unbalanced_transactions
from secretariat.features.ledger.queries.conversion_notes import load_conversion_notes
from secretariat.features.ledger.queries.entries import load_accounting_basis
from secretariat.features.ledger.queries.financial_report import load_book_years, load_financial_report
from secretariat.features.ledger.queries.invoices import load_invoice_rows
from secretariat.features.ledger.queries.receivable_balances import load_amount_and_paid
from secretariat.features.ledger.queries.receivables import load_receivable_rows
from secretariat.features.ledger.queries.transactions import load_transaction_rows
from secretariat.features.ledger.receiving import name_payer, receive_money
from secretariat.features.ledger.refunds import check_expense_refund, refund_income
from secretariat.features.ledger.reversals import reverse_payment
from secretariat.features.ledger.rows.book import SplitRow, TransactionFilter, TransactionRow
from secretariat.features.ledger.rows.financial_report import FinancialReport
from secretariat.features.ledger.rules.kinds import (
    EDITABLE_KINDS,
    STATEMENT_ACCOUNT_KINDS,
    ZERO,
    AccountingBasis,
    AccountKind,
    AdjustmentKind,
    CategoryKey,
    CategoryKind,
    PaymentMethod,
    ReceivableKind,
)

if TYPE_CHECKING:
    from secretariat.pdf.atomic_file_output import Target

UNDO_PAYMENT = "finance.cancel_payment"
RETENTION_YEARS = 10  # accounts are kept that long, so an earlier date is a typo
_SUNDRY_NUMBERS = {CategoryKind.INCOME: 758000, CategoryKind.EXPENSE: 658000}
_REFUND_METHODS = {AccountKind.CASH: PaymentMethod.CASH, AccountKind.CHEQUES: PaymentMethod.CHEQUE}
_REQUIRED_KINDS = (AccountKind.BANK, AccountKind.CASH, AccountKind.CHEQUES)


class NotEditableError(UserError):
    """Raised when a record of the book must be changed elsewhere, or cannot be changed any more."""


class _Placement(NamedTuple):
    """Hold where a transaction goes and from when it counts; ``booked_on`` is None for a cheque that stays held.

    ``is_same_cheque`` means that a cheque is corrected where it is, without being received anew.
    """

    account_id: int
    booked_on: date | None
    is_same_cheque: bool


class LedgerService(BaseService):
    """Read and change the book; each public method is one action or one query."""

    accounts = query_method(load_account_rows)
    basis = query_method(load_accounting_basis)
    categories = query_method(load_category_rows)
    transactions = query_method(load_transaction_rows)
    receivables = query_method(load_receivable_rows)
    count_unbalanced = query_method(count_unbalanced_transactions)
    conversion_notes = query_method(load_conversion_notes)

    def save_account(self, command: SaveAccount) -> int:
        """Add or update an account and return its id. Raises ``ValidationError``."""
        with self._store.write(N_("Account saved: {name}"), name=command.name) as unit:
            return _save_account(unit, command)

    def save_accounts(self, commands: Iterable[SaveAccount]) -> None:
        """Save the opening balances of several accounts as one action. Raises ``ValidationError``."""
        with self._store.write(N_("Opening balances saved")) as unit:
            for command in commands:
                _save_account(unit, command)

    def delete_account(self, account_id: int) -> None:
        """Delete an account that was never used. Raises ``UserError``."""
        with self._store.write() as unit:
            account = unit.get(Account, account_id)
            unit.label(N_("Account deleted: {name}"), name=account.display_name)
            _check_kind_remains(account, unit.session.scalars(select(Account)).all(), "name")
            unit.delete(account, while_used=NotEditableError(N_("This account has transactions. Close it instead.")))

    def save_category(self, command: SaveFinanceCategory) -> int:
        """Add or update a category and return its id. Raises ``ValidationError``."""
        with self._store.write(N_("Category saved: {name}"), name=command.name) as unit:
            others = select(FinanceCategory).where(FinanceCategory.kind == command.kind)
            if command.id is not None:
                others = others.where(FinanceCategory.id != command.id)
            _check_name_is_free(command.name, unit.session.scalars(others))

            if command.id is None:
                category = FinanceCategory()
            else:
                category = unit.edit(FinanceCategory, command.id, command.version)
            if category.key is not None and category.kind is not command.kind:
                message = N_(
                    "An income category cannot become an expense category, or the reverse. Add another category."
                )
                raise ValidationError({"kind": UserError(message)})

            free_number = _find_free_category_number(unit.session, command.kind)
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
            refund = _record_refund(unit, command)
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
                withdraw_transaction(unit, {"id": transaction_id})

    def set_cleared(self, transaction_ids: Collection[int], is_cleared: bool, account_id: int | None = None) -> None:
        """Tick or untick transactions against a statement; a deposited cheque stands for its slip.

        For a transfer, ``account_id`` chooses the side; by default it is the one that a bank statement shows.
        """
        with self._store.write(N_("Ticked on the statement") if is_cleared else N_("Tick removed")) as unit:
            at_bank = set(unit.session.scalars(select(Account.id).where(Account.kind.in_(STATEMENT_ACCOUNT_KINDS))))
            for transaction_id in transaction_ids:
                transaction = unit.get(Transaction, transaction_id)
                side_ids = at_bank if account_id is None else {account_id}
                if transaction.slip_id is not None:
                    transaction = unit.get(Transaction, transaction.slip_id)
                    side_ids = at_bank

                transfers: Sequence[Split] = ()
                if transaction.account_id not in side_ids:
                    query = select(Split).where(Split.transaction_id == transaction.id, Split.account_id.in_(side_ids))
                    transfers = unit.session.scalars(query).all()
                for side in transfers or (transaction,):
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
            _check_date(command.called_on, self._today(unit), "called_on")
            receivable = Receivable() if command.id is None else _load_own_receivable(unit, command.id, command.version)

            current, paid = (ZERO, ZERO) if command.id is None else load_amount_and_paid(unit.session, command.id)
            # A ratio also suits bills, whose amounts are negative, and refuses a change of sign.
            if paid and not 0 < paid / amount <= 1:
                message = N_("{paid} are paid already: the amount cannot be lower.")
                paid_text = format_money(abs(paid), load_currency(unit.session))
                raise ValidationError({"amount": UserError(message, paid=paid_text)})

            # The user typed the adjusted total, whereas the column holds the amount before adjustments.
            receivable.amount = (receivable.amount or ZERO) + amount - current
            receivable.finance_category_id = unit.get(FinanceCategory, command.category_id).id
            receivable.description = command.description
            receivable.event_id = command.event_id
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
            _check_date(command.paid_on, self._today(unit), "paid_on", earliest=claim.called_on)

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
            receivable = _load_own_receivable(unit, receivable_id)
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

    def mark_conversion_notes_read(self) -> None:
        """Stop showing what the upgrade did."""
        with self._store.write(N_("Notes on the upgrade read")) as unit:
            for note in unit.session.scalars(select(ConversionNote)):
                note.is_read = True


@document_language()
def render_financial_report(
    session: Session, report: FinancialReport, target: Target, *, invariant: bool = False
) -> int:
    """Write the financial report under the association's letterhead, and return the page count."""
    from secretariat.features.association.letterhead_data import build_letterhead
    from secretariat.features.ledger.report_documents import write_financial_report_pdf

    letterhead = build_letterhead(load_association_detail(session), load_logo(session))
    return write_financial_report_pdf(target, report, letterhead, invariant=invariant)


def record_typed_transaction(unit: WriteUnit, command: SaveTransaction) -> Transaction:
    """Do what :func:`record_transaction` does, and ask about likely typing mistakes. Raises ``UserError``."""
    transaction = record_transaction(unit, command)
    if command.id is None and not command.is_another:
        confirm_repeated_transaction(unit, transaction)
    confirm_early_bank_money(unit)
    return transaction


def record_transaction(unit: WriteUnit, command: SaveTransaction) -> Transaction:
    """Record or correct an income, an expense or a transfer within a unit of work.

    Raises ``ValidationError`` (impossible date, fraction of a franc, more than is owed), ``NotEditableError``, or like
    :func:`receive_money`.
    """
    _check_date(command.paid_on, load_today(unit), "paid_on")
    for split in command.splits:
        check_field_amount(unit, "amount", split.amount)
    _check_not_overpaid(unit, command)

    is_correction = command.id is not None
    transaction = _load_or_create_transaction(unit, command)
    is_cheque_received = command.method is PaymentMethod.CHEQUE and command.amount > 0
    _check_fits_numbering(transaction, command, is_cheque_received=is_cheque_received)
    placement = _choose_placement(unit, transaction, command, is_cheque_received=is_cheque_received)

    if (transaction.amount, transaction.account_id) != (command.amount, placement.account_id):
        # The tick confirmed the former amount on the former account.
        transaction.is_cleared = False
    has_other_number = (transaction.cheque_number, transaction.bank) != (command.cheque_number, command.bank)
    if placement.is_same_cheque and has_other_number:
        command = replace(command, cheque_number=clean_cheque_number(command.cheque_number))
        check_new_cheques(unit, [(command.cheque_number, command.bank)], command.id)

    has_other_party = is_correction and transaction.party_id != command.party_id
    _set_typed_fields(transaction, command)
    if has_other_party and command.amount > 0:
        name_payer(unit, transaction)
    transaction.account_id = placement.account_id
    transaction.booked_on = placement.booked_on
    if is_correction:  # an amount that this window changed meanwhile is kept, and would not match the splits
        check_value_unchanged(command.amount, unit.add(transaction).amount)

    is_received = command.amount > 0 and not all(split.account_id for split in command.splits)
    if (is_received or isinstance(transaction, Payment)) and not placement.is_same_cheque:
        transaction.deposit_from = None
        receive_money(unit, transaction, command.splits, is_another=command.is_another or is_correction)
    else:
        replace_splits(unit, unit.add(transaction), command.splits)

    if command.receipt is not None:
        set_receipt(unit, transaction, command.receipt)
    return transaction


def _load_or_create_transaction(unit: WriteUnit, command: SaveTransaction) -> Transaction:
    """Load the transaction to correct and check it as a refund if it is one, or else create an unsaved one."""
    if command.id is None:
        return Payment() if _needs_number(command) else Transaction()

    transaction = _load_editable_transaction(unit, command.id, command.version)
    if transaction.refunded_expense_id is not None:
        for split in command.splits:
            check_expense_refund(unit.session, transaction.refunded_expense_id, split, transaction.id)
    return transaction


def _choose_placement(
    unit: WriteUnit, transaction: Transaction, command: SaveTransaction, *, is_cheque_received: bool
) -> _Placement:
    account_id = command.account_id or load_account_id_for(unit.session, command.method)
    booked_on = command.paid_on
    is_same_cheque = is_cheque_received and command.id is not None and transaction.method is PaymentMethod.CHEQUE

    # Correcting a cheque's label must not bring it back from the bank.
    if is_same_cheque and transaction.number:
        account_id = transaction.account_id or account_id
        if transaction.paid_on == command.paid_on:
            booked_on = transaction.booked_on or booked_on
        elif transaction.deposit_from is not None:  # a cheque in hand with another date is received anew
            is_same_cheque = False

    is_held = is_same_cheque and transaction.booked_on is None
    return _Placement(account_id, None if is_held else booked_on, is_same_cheque)


def _check_fits_numbering(transaction: Transaction, command: SaveTransaction, *, is_cheque_received: bool) -> None:
    """Refuse to turn an unnumbered transaction into a cheque received, or a numbered one into an expense."""
    becomes_cheque = command.id is not None and is_cheque_received and transaction.method != command.method
    if becomes_cheque and not transaction.number:
        message = N_("To put this cheque on a deposit slip, delete the transaction and enter it again.")
        raise ValidationError({"method": UserError(message)})
    if transaction.number and command.amount < 0:
        raise ValidationError({"amount": UserError(N_("Enter the amount received."))})


def _record_refund(unit: WriteUnit, command: RecordRefund) -> Transaction:
    original, part = _load_refunded_part(unit, command)
    _check_date(command.refunded_on, load_today(unit), "refunded_on", earliest=original.booked_on)
    amount = check_field_amount(unit, "amount", command.amount)
    split = SplitDraft(amount, category_id=part.category_id, event_id=part.event_id)
    account = unit.get(Account, command.account_id)
    method = _REFUND_METHODS.get(account.kind, PaymentMethod.TRANSFER)

    if part.amount > 0:  # an income goes back
        lacks_vouchers = (
            account.kind is AccountKind.VOUCHERS and load_account_balances(unit.session)[account.id] < amount
        )
        if method is PaymentMethod.CHEQUE or lacks_vouchers:
            raise ValidationError({"account_id": UserError(N_("Choose the account from which the money was paid."))})
        return refund_income(
            unit,
            original.payment_id or original.id,
            split._replace(amount=-amount),
            on=command.refunded_on,
            account_id=command.account_id,
            method=method,
        )

    # What a supplier pays back is money received like any other: its cheque goes on a slip, and may bounce.
    check_expense_refund(unit.session, original.id, split)
    label = original.description if original.description != original.name else part.destination
    payer = original.name or (label if method is PaymentMethod.CHEQUE else "")
    received = SaveTransaction(
        paid_on=command.refunded_on,
        splits=(split,),
        account_id=command.account_id,
        description=_("Refund: {subject}", subject=label),
        party_id=original.party_id,
        payer="" if original.party_id else payer,
        method=method,
        cheque_number=command.cheque_number if method is PaymentMethod.CHEQUE else "",
        is_another=command.is_another,
    )
    transaction = record_transaction(unit, received)
    transaction.refunded_expense_id = original.id
    return transaction


def _load_refunded_part(unit: WriteUnit, command: RecordRefund) -> tuple[TransactionRow, SplitRow]:
    """Load the transaction to refund, with its first refundable split in the chosen category."""
    rows = load_transaction_rows(unit.session, TransactionFilter(ids=(command.transaction_id,)))
    refundable = rows[0].refundable_splits if rows else []
    parts = [part for part in refundable if command.category_id in (None, part.category_id)]
    if not parts:
        raise NotEditableError(N_("This transaction has no expense or gift to refund."))
    if len({part.category_id for part in parts}) > 1:
        raise ValidationError({"category_id": UserError(N_("Choose a category."))})
    return rows[0], parts[0]


def withdraw_transaction(unit: WriteUnit, values: Mapping[str, Any]) -> None:
    """Delete the transaction ``values["id"]``, or cancel it if it is numbered. Raises ``NotEditableError``."""
    transaction = unit.get(Transaction, values["id"])
    if isinstance(transaction, Refund):
        payment = unit.get(Transaction, transaction.payment_id)
        if payment.cancelled_on is not None:
            message = N_("The rest of payment {number} has since been reversed. Undo that first.")
            raise NotEditableError(message, number=payment.number)
        unit.touch(payment)
    elif not isinstance(transaction, ClaimWaiver):
        transaction = _load_editable_transaction(unit, transaction.id)

    if isinstance(transaction, Payment):
        reverse_payment(unit, transaction, _("Entered by mistake"), load_today(unit))
    else:
        delete_transaction(unit, transaction)


def _label_cancelled_payment(unit: WriteUnit, transaction: Transaction) -> None:
    """Name the payer and the amount in the action's label, if the transaction is somebody's payment."""
    if isinstance(transaction, Payment) and (name := get_payer_name(unit, transaction)):
        amount = format_money(transaction.amount, load_currency(unit.session))
        unit.label(N_("Payment of {amount} cancelled for {name}"), amount=amount, name=name)


def _save_account(unit: WriteUnit, command: SaveAccount) -> int:
    accounts = unit.session.scalars(select(Account).order_by(Account.id)).all()
    if command.id is not None:
        account = unit.edit(Account, command.id, command.version)
    else:
        unnamed = (other for other in accounts if other.kind is command.kind and not other.name)
        account = next(unnamed, None) or add_account(unit, command.kind)

    _check_name_is_free(command.name, (other for other in accounts if other is not account and other.name))
    if account.kind is not command.kind:
        _check_kind_remains(account, accounts, "kind")

    opening = (check_field_amount(unit, "opening_balance", command.opening_balance), command.opened_on)
    if opening != (account.opening_balance, account.opened_on):
        open_on = load_first_unlocked_date(unit.session)
        if account.opened_on is None and open_on > date.min:
            # Earlier balances are computed backwards from this one, and locked ones must not move (decision 045).
            account.opening_counts_from = open_on
        account.opening_balance, account.opened_on = opening

    account.name = command.name
    account.kind = command.kind
    account.is_closed = command.is_closed
    account.ledger_number = command.ledger_number or account.ledger_number
    return account.id


def _find_free_category_number(session: Session, kind: CategoryKind) -> str:
    taken = set(session.scalars(select(FinanceCategory.ledger_number)))
    return next(str(number) for number in count(_SUNDRY_NUMBERS[kind]) if str(number) not in taken)


def _needs_number(command: SaveTransaction) -> bool:
    is_settlement = any(split.category_id is None and split.account_id is None for split in command.splits)
    is_credit = any(not split.has_destination for split in command.splits)
    is_from_debtor = is_credit or (is_settlement and command.party_id is not None)
    return command.amount > 0 and (command.method is PaymentMethod.CHEQUE or is_from_debtor)


def _load_editable_transaction(unit: WriteUnit, transaction_id: int, version: int | None = None) -> Transaction:
    unit.session.execute(select(Transaction.id).where(Transaction.id == transaction_id).with_for_update())
    transaction = unit.edit(Transaction, transaction_id, version)

    if transaction.slip_id is not None:
        raise NotEditableError(
            N_("This cheque is on the deposit slip {number}. First undo that slip."),
            number=unit.get(Transaction, transaction.slip_id).number,
        )

    if refunded_on := unit.session.scalar(select(Refund.paid_on).filter_by(payment_id=transaction_id).limit(1)):
        message = N_("This transaction was refunded on {date}. Delete that refund first.")
        raise NotEditableError(message, date=format_short_date(refunded_on))

    is_followed = unit.session.scalar(select(Transaction.id).where(Transaction.payment_id == transaction_id).limit(1))
    if is_followed or transaction.cancelled_on or transaction.kind not in EDITABLE_KINDS:
        raise NotEditableError(N_("This transaction belongs to a payment. Change it in Dues › Payments."))
    return transaction


def _load_own_receivable(unit: WriteUnit, receivable_id: int, version: int | None = None) -> Receivable:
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


def _check_not_overpaid(unit: WriteUnit, command: SaveTransaction) -> None:
    """Raise ``ValidationError`` unless what is paid on each receivable stays between nothing and its amount."""
    session = unit.session
    for split in command.splits:
        if split.receivable_id is None:
            continue
        receivable = session.scalars(select(Receivable).filter_by(id=split.receivable_id).with_for_update()).one()
        if receivable.kind in (ReceivableKind.CREDIT, ReceivableKind.VAT):
            continue

        amount, paid = load_amount_and_paid(session, receivable.id)
        if command.id is not None:
            replaced = select(Split.amount).filter_by(transaction_id=command.id, receivable_id=receivable.id)
            paid -= sum(session.scalars(replaced), ZERO)

        # The bounds are unordered because a bill is negative. With ``paid``, an existing excess can still be lowered.
        owed = ZERO if receivable.cancelled_on else amount
        limits = (ZERO, paid, owed)
        if not min(limits) <= paid + split.amount <= max(limits):
            left = format_money(abs(owed - paid), load_currency(session))
            message = N_("Only {amount} is left to pay on {reference}. Lower the amount.")
            raise ValidationError({"amount": UserError(message, amount=left, reference=receivable.reference)})


def set_receipt(unit: WriteUnit, record: Transaction | Receivable, receipt: ReceiptFile) -> None:
    """Store a file as the receipt of a record; one without content removes the receipt."""
    media_type = guess_media_type(receipt.name)
    digest = None
    if receipt.content:
        digest = store_attachment(unit.session, receipt.content, file_name=receipt.name, media_type=media_type)
    record.receipt_name = receipt.name if digest else ""
    record.receipt_digest = digest


def check_field_amount(unit: WriteUnit, field: str, amount: Decimal) -> Decimal:
    """Return an amount that suits the currency, or raise ``ValidationError`` for a field."""
    try:
        return check_amount(amount, load_currency(unit.session))
    except UserError as error:
        raise ValidationError({field: error}) from error


def _check_date(day: date, today: date, field: str, earliest: date = date.min) -> None:
    if day < earliest:
        raise ValidationError({field: UserError(N_("Enter {date} or a later date."), date=format_short_date(earliest))})
    if day > today:
        raise ValidationError(
            {field: UserError(N_("This date is in the future. Record the payment once it has been made."))}
        )
    if day < add_months(today, -12 * RETENTION_YEARS):
        raise ValidationError({field: UserError(N_("This day is more than ten years ago. Check the year."))})


def _check_name_is_free(name: str, others: Iterable[Account | FinanceCategory]) -> None:
    if any(name_key(other.display_name) == name_key(name) for other in others):
        raise ValidationError({"name": UserError(N_("“{name}” exists already: choose another name."), name=name)})


def _check_kind_remains(account: Account, accounts: Iterable[Account], field: str) -> None:
    has_another = any(other.kind is account.kind for other in accounts if other is not account)
    if account.kind in _REQUIRED_KINDS and not has_another:
        raise ValidationError({field: UserError(N_("This account is used for payments. It can only be renamed."))})


def _set_typed_fields(transaction: Transaction, command: SaveTransaction) -> None:
    transaction.account_id = command.account_id
    transaction.paid_on = command.paid_on
    transaction.amount = command.amount
    transaction.description = collapse_spaces(command.description)
    transaction.party_id = command.party_id
    transaction.payer = collapse_spaces(command.payer)
    transaction.method = command.method
    transaction.cheque_number = collapse_spaces(command.cheque_number)
    transaction.bank = collapse_spaces(command.bank)
    transaction.note = collapse_spaces(command.note)
