"""Derive the accounts of a period on demand."""

from __future__ import annotations

import hashlib
from collections.abc import Sequence
from dataclasses import replace
from datetime import date

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.core.field_copying import copy_fields
from secretariat.db.attachments import load_attachment_content
from secretariat.features.association.queries import load_active_locks, load_association_detail, load_enabled_features
from secretariat.features.closing.hookspecs import PERIOD_DETAILS
from secretariat.features.closing.models import AccountantExport, AccountNumber
from secretariat.features.closing.queries.booked_parties import load_booked_parties
from secretariat.features.closing.queries.closing_checks import find_closing_issues
from secretariat.features.closing.queries.journal import JournalBuilder
from secretariat.features.closing.queries.period_lists import (
    list_period_bank_lines,
    list_period_cheques,
    list_period_dues,
    list_period_receipts,
)
from secretariat.features.closing.queries.period_payments import list_period_payments
from secretariat.features.closing.rows import AccountantExportRow, AccountingEntry, PeriodAccounts, PeriodLockRow
from secretariat.features.closing.rules.chart_of_accounts import LedgerAccount
from secretariat.features.closing.rules.dues_totals import compute_dues_totals
from secretariat.features.dues.queries.dues_to_collect import load_later_call_ids
from secretariat.features.ledger.bank_models import BankLine, BankStatement
from secretariat.features.ledger.models import Account, Receivable, Transaction
from secretariat.features.ledger.queries.entries import load_period_basis
from secretariat.features.ledger.queries.invoices import load_invoice_rows
from secretariat.features.ledger.queries.receivables import load_receivable_rows
from secretariat.features.ledger.rows.book import ReceivableFilter
from secretariat.features.ledger.rules.kinds import AccountKind
from secretariat.features.ledger.rules.periods import (
    AccountingPeriod,
    choose_default_year,
    list_recent_quarters,
    list_years_since,
)


def load_period_accounts(session: Session, span: AccountingPeriod | None, today: date) -> PeriodAccounts:
    """Derive a period's entries, lists, totals and issues, in a constant number of SQL statements.

    Without ``span``, uses last year while it awaits closing, otherwise this year. A locked period keeps the basis that
    it had when it was locked.
    """
    association = load_association_detail(session)
    locks = load_active_locks(session)
    years = list_years_since(association.financial_years, load_first_date(session) or today, today)
    until = locks[-1].until if locks else None
    span = span or choose_default_year(today, years, until)
    year = association.financial_years.find(span.first_on)
    lock = next((lock for lock in locks if lock.until >= span.last_on), None)

    basis = load_period_basis(session, span.last_on)
    numbers = load_account_numbers(session)
    parties = load_booked_parties(session)
    later_ids = load_later_call_ids(session, today)
    entries = JournalBuilder(session, numbers, parties).build(basis, span, today, later_ids)
    dues = list_period_dues(session, parties, span, later_ids)
    receivables = load_receivable_rows(session, ReceivableFilter(on=span.last_on))
    payments = list_period_payments(session, parties, span)
    entries_hash = _hash_entries(entries)

    def is_outdated(export: AccountantExport) -> bool:
        return export.is_withdrawn or export.entries_hash != entries_hash

    accounts = PeriodAccounts(
        association=association,
        span=span,
        year=year.label if span == (year.starts_on, year.ends_on) else "",
        today=today,
        years=tuple(years),
        quarters=tuple(list_recent_quarters(association.financial_years, today)),
        basis=basis,
        entries=entries,
        parties=parties,
        numbers=numbers,
        entries_hash=entries_hash,
        payments=payments,
        dues=dues,
        owed=tuple(row for row in receivables if row.id not in later_ids),
        receipts=list_period_receipts(session, span),
        lines=list_period_bank_lines(session, span),
        totals=compute_dues_totals(dues, payments),
        issues=(),
        invoices=tuple(row for row in load_invoice_rows(session) if span.contains(row.issued_on)),
        cheques=list_period_cheques(session, parties, span),
        locked_until=until,
        features=load_enabled_features(session),
        exports=tuple(
            copy_fields(AccountantExportRow, export, is_outdated=is_outdated(export))
            for export in load_period_exports(session, span)
        ),
        lock=copy_fields(PeriodLockRow, lock) if lock else None,
    )

    for complete in PERIOD_DETAILS.enabled(accounts.features):
        accounts = complete(session, accounts)
    return replace(accounts, issues=find_closing_issues(session, accounts))


def load_first_date(session: Session) -> date | None:
    """Load the date of the earliest receivable, transaction or bank line, or None without any."""
    columns = (Receivable.called_on, Transaction.paid_on, BankLine.booked_on)
    first_days = [session.scalar(select(func.min(column))) for column in columns]
    return min((day for day in first_days if day), default=None)


def load_account_numbers(session: Session) -> dict[LedgerAccount, str]:
    """Load the number of each account: the custom one if set, otherwise the default."""
    custom = {row.account: row.number for row in session.scalars(select(AccountNumber))}
    return {account: custom.get(account, account.value) for account in LedgerAccount}


def load_period_exports(session: Session, span: AccountingPeriod) -> list[AccountantExport]:
    """Load the accountant exports made for exactly this period, latest first."""
    query = select(AccountantExport).where(
        AccountantExport.first_on == span.first_on, AccountantExport.last_on == span.last_on
    )
    return list(session.scalars(query.order_by(AccountantExport.id.desc())))


def load_original_statements(session: Session, span: AccountingPeriod) -> list[tuple[str, bytes]]:
    """Load ``(name, content)`` of the original bank files that overlap a period, earliest first."""
    overlaps = (BankStatement.first_on <= span.last_on, BankStatement.last_on >= span.first_on)
    query = (
        select(BankStatement.digest, BankStatement.file_name)
        .join(Account)
        .where(Account.kind != AccountKind.ONLINE, *overlaps)
    )
    rows = session.execute(query.order_by(BankStatement.first_on, BankStatement.id))
    names = {row.digest: row.file_name for row in rows}
    return [(name, load_attachment_content(session, digest)) for digest, name in names.items() if digest]


def _hash_entries(entries: Sequence[AccountingEntry]) -> str:
    digest = hashlib.sha256()
    for entry in entries:
        for line in entry.lines:
            digest.update(f"{entry.on} {entry.piece} {line.account} {line.party_id} {line.amount:.2f}\n".encode())
    return digest.hexdigest()
