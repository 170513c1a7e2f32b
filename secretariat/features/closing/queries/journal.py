"""Give the book's entries the account numbers, journals and labels that the accountant reads."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Container, Iterable, Mapping
from datetime import date
from decimal import Decimal
from typing import NamedTuple

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import N_, _
from secretariat.features.closing.rows import AccountingEntry, BookedParty, JournalLine
from secretariat.features.closing.rules.chart_of_accounts import JournalCode, LedgerAccount
from secretariat.features.dues.models import Campaign, Due
from secretariat.features.ledger.models import Account, FinanceCategory, Invoice, InvoiceItem, Receivable
from secretariat.features.ledger.queries.accounts import load_account_balances, load_account_rows
from secretariat.features.ledger.queries.entries import load_entries
from secretariat.features.ledger.queries.refunds import load_refund_origins
from secretariat.features.ledger.rules.entries import FIGURE_TARGETS, BookEntry, EntryCause, PostingTarget, TargetKind
from secretariat.features.ledger.rules.kinds import ZERO, AccountingBasis, AccountKind, BookFigure, ReceivableKind
from secretariat.features.ledger.rules.periods import AccountingPeriod

_LEDGER_ACCOUNTS = {
    TargetKind.RECEIVABLE: LedgerAccount.MEMBERS,
    TargetKind.PAYABLE: LedgerAccount.SUPPLIERS,
    TargetKind.GRANT_RECEIVABLE: LedgerAccount.GRANTS,
    TargetKind.CREDIT: LedgerAccount.ADVANCES,
    TargetKind.UNKNOWN_CREDIT: LedgerAccount.WAITING,
    TargetKind.VAT: LedgerAccount.TAX,
    TargetKind.DEFERRED_INCOME: LedgerAccount.DEFERRED,
    TargetKind.ADVANCE_DUES: LedgerAccount.DEFERRED,
    TargetKind.PREPAID_EXPENSE: LedgerAccount.PREPAID,
}
_BETWEEN_ACCOUNTS = (EntryCause.TRANSFERRED, EntryCause.BANKED)
_LABELS = {
    EntryCause.CHANGED: N_("Amount changed: {subject}"),
    EntryCause.CANCELLED: N_("Cancellation: {subject}"),
    EntryCause.INVOICED: N_("Invoice: {subject}"),
    EntryCause.CREDITED: N_("Credit note: {subject}"),
    EntryCause.BEGUN: N_("Start of the period: {subject}"),
    EntryCause.AHEAD: N_("Advance: {subject}"),
    EntryCause.TRANSFERRED: N_("Internal transfer: {subject}"),
    EntryCause.BANKED: N_("Cheque deposit: {subject}"),
    EntryCause.RETURNED: N_("Unpaid or given back: {subject}"),
    EntryCause.REFUNDED: N_("Credit refunded: {subject}"),
    EntryCause.MOVED: N_("Payment reallocated: {subject}"),
    EntryCause.WAIVED: N_("Expenses waived: {subject}"),
}


class _NumberedAccount(NamedTuple):
    number: str
    name: str


class JournalBuilder:
    """Build the entries of a period in a constant number of SQL statements; ``parties`` are by id."""

    def __init__(
        self, session: Session, numbers: Mapping[LedgerAccount, str], parties: Mapping[int, BookedParty]
    ) -> None:
        self._session = session
        self._numbers = numbers
        self._parties = parties

        # Accounts and categories store their own numbers.
        accounts = session.scalars(select(Account)).all()
        self._cash_ids = {account.id for account in accounts if account.kind is AccountKind.CASH}
        self._numbered_accounts: dict[PostingTarget, _NumberedAccount] = {}
        for account in accounts:
            target = PostingTarget(TargetKind.ACCOUNT, account.id)
            self._numbered_accounts[target] = _NumberedAccount(account.ledger_number, account.display_name)
        for category in session.scalars(select(FinanceCategory)).all():
            target = PostingTarget(TargetKind.CATEGORY, category.id)
            self._numbered_accounts[target] = _NumberedAccount(category.ledger_number, category.display_name)

        dues = select(Due.id, Campaign.label, Campaign.year).join(Campaign, Campaign.id == Due.campaign_id)
        self._due_labels = {id_: _("Dues {year}", year=label or year) for id_, label, year in session.execute(dues)}

        others = select(Receivable.id, Receivable.description, Receivable.amount, Receivable.counterparty)
        others = others.where(Receivable.kind.not_in((ReceivableKind.DUE, ReceivableKind.CREDIT)))
        self._other_receivables = {row.id: row for row in session.execute(others)}

        self._refunded_kinds: defaultdict[int | None, set[ReceivableKind | None]] = defaultdict(set)  # by refund id
        for origin in load_refund_origins(session):
            self._refunded_kinds[origin.refund_id].add(origin.freed_by.receivable_kind)

        self._invoices = defaultdict(list)
        invoices = select(InvoiceItem.receivable_id, Invoice.issued_on, Invoice.number, Invoice.cancels_id)
        invoices = invoices.add_columns(Invoice.lowers_id)
        for invoice in session.execute(invoices.join_from(InvoiceItem, Invoice).order_by(Invoice.id)):
            self._invoices[invoice.receivable_id].append(invoice)

    def build(
        self, basis: AccountingBasis, span: AccountingPeriod, today: date, later_ids: Container[int]
    ) -> tuple[AccountingEntry, ...]:
        """Return a period's entries in order of date, preceded by the balances brought forward.

        The dues ``later_ids``, which were requested with a future date, have no entry after today.
        """
        book_entries = [
            entry
            for entry in load_entries(self._session, basis, span.last_on)
            if entry.on <= today or not any(posting.receivable_id in later_ids for posting in entry.postings)
        ]
        opening = self._build_opening((entry for entry in book_entries if entry.on < span.first_on), span)
        entries = [opening, *(self._convert(entry) for entry in book_entries if entry.on >= span.first_on)]

        ranks = {book: rank for rank, book in enumerate(JournalCode)}
        return tuple(sorted((entry for entry in entries if entry.lines), key=lambda row: (row.on, ranks[row.book])))

    def _build_opening(self, earlier: Iterable[BookEntry], span: AccountingPeriod) -> AccountingEntry:
        """Bring forward every balance; what offsets them is the earlier results and the opening balances."""
        in_accounts = load_account_balances(self._session, span.day_before, span.last_on)
        balances: defaultdict[PostingTarget, Decimal] = defaultdict(lambda: ZERO)
        for account in load_account_rows(self._session):
            balances[PostingTarget(TargetKind.ACCOUNT, account.id)] = in_accounts[account.id]
        for entry in earlier:
            for posting in entry.postings:
                if posting.target.kind in _LEDGER_ACCOUNTS:
                    balances[posting.target] += posting.amount

        lines = [self._build_line(target, amount) for target, amount in balances.items() if amount]
        lines.sort(key=lambda line: (line.account, line.party_id or 0))
        if net_assets := sum(balances.values(), ZERO):
            carried = LedgerAccount.RETAINED if net_assets > 0 else LedgerAccount.LOSSES
            lines.append(JournalLine(self._numbers[carried], _(carried.label), None, -net_assets))

        voucher = f"AN{span.first_on.year}"
        return AccountingEntry(span.first_on, JournalCode.OPENING, voucher, _("Brought forward"), tuple(lines))

    def _convert(self, entry: BookEntry) -> AccountingEntry:
        postings = sorted(entry.postings, key=lambda posting: posting.amount < 0)
        if {posting.target.kind for posting in postings} == {TargetKind.DEFERRED_INCOME, TargetKind.ADVANCE_DUES}:
            postings = []  # only the report tells these two apart: the accountant has one account for both
        lines = tuple(self._build_line(posting.target, posting.amount) for posting in postings)
        return AccountingEntry(entry.on, self._choose_journal(entry), entry.voucher, self._build_label(entry), lines)

    def _build_line(self, target: PostingTarget, amount: Decimal) -> JournalLine:
        account = _LEDGER_ACCOUNTS.get(target.kind)
        if account is None:
            number, name = self._numbered_accounts[target]
            return JournalLine(number, name, None, amount)
        return JournalLine(self._numbers[account], _(account.label), target.id, amount)

    def _choose_journal(self, entry: BookEntry) -> JournalCode:
        if entry.cause in (EntryCause.BEGUN, EntryCause.AHEAD, EntryCause.MOVED, EntryCause.WAIVED):
            return JournalCode.OTHER
        if entry.receivable_id is None:
            account_ids = {posting.target.id for posting in entry.postings if posting.target.kind is TargetKind.ACCOUNT}
            return JournalCode.CASH if account_ids <= self._cash_ids else JournalCode.BANK
        if entry.receivable_id in self._due_labels:
            return JournalCode.DUES
        return JournalCode.PURCHASES if self._other_receivables[entry.receivable_id].amount < 0 else JournalCode.SALES

    def _build_label(self, entry: BookEntry) -> str:
        """Join the user's own words, or else what is paid, with the person and the numbers of the invoices."""
        subjects = []
        invoice_numbers = []
        name = self._parties[entry.party_id].name if entry.party_id else entry.name
        for posting in entry.postings:
            receivable_id = posting.receivable_id
            receivable = self._other_receivables.get(receivable_id)
            if receivable is not None:
                subjects.append(receivable.description)
                name = name or receivable.counterparty
            elif receivable_id in self._due_labels:
                subjects.append(self._due_labels[receivable_id])
            elif posting.target.kind is TargetKind.CATEGORY or entry.cause in _BETWEEN_ACCOUNTS:
                subjects.append(self._numbered_accounts[posting.target].name)
            if receivable_id is not None:
                invoice_numbers += self._list_invoice_numbers(receivable_id, entry.on)

        text = entry.description or ", ".join(filter(None, dict.fromkeys(subjects)))
        words = [text]
        if f" {name} ".casefold() not in f" {text} ".casefold():
            words.append(name)
        words += [number for number in dict.fromkeys(invoice_numbers) if number != entry.voucher]

        subject = " ".join(filter(None, words)) or entry.voucher
        label = self._choose_label(entry)
        return _(label, subject=subject) if label else subject

    def _choose_label(self, entry: BookEntry) -> str:
        """Return the untranslated message that says why an entry was made; empty if its subject is enough."""
        if kinds := self._refunded_kinds.get(entry.transaction_id):
            return N_("Refund of dues: {subject}") if kinds == {ReceivableKind.DUE} else N_("Refund: {subject}")
        credited_kinds = {posting.target.kind for posting in entry.postings if posting.amount < 0}
        if entry.cause is EntryCause.MOVED and credited_kinds.issubset(FIGURE_TARGETS[BookFigure.CREDITS]):
            return N_("Overpayment: {subject}")
        return _LABELS.get(entry.cause, "")

    def _list_invoice_numbers(self, receivable_id: int, on: date) -> list[str]:
        """List a receivable's invoices and credit notes issued on a day, or its invoice in force on that day."""
        issued = [invoice for invoice in self._invoices.get(receivable_id, ()) if invoice.issued_on <= on]
        last = next((invoice for invoice in reversed(issued) if not invoice.lowers_id), None)
        return [
            invoice.number
            for invoice in issued
            if invoice.issued_on == on or (invoice is last and not invoice.cancels_id)
        ]
