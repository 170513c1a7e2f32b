"""Derive the accounts of a period on demand."""

from __future__ import annotations

import hashlib
from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.field_copying_and_validation import copy_fields
from secretariat.db.attachments import load_attachment_content
from secretariat.features.accounting.hookspecs import PERIOD_DETAILS
from secretariat.features.accounting.models import AccountantExport, AccountNumber, BankStatement
from secretariat.features.accounting.queries.closing_checks import find_closing_issues
from secretariat.features.accounting.queries.money_history import MoneyHistory
from secretariat.features.accounting.queries.period_transactions_and_totals import (
    compute_cross_checked_totals,
    list_period_bank_lines,
    list_period_cheques,
    list_period_dues,
    list_period_payments,
)
from secretariat.features.accounting.rows import AccountantExportRow, PeriodAccounts, PeriodLockRow
from secretariat.features.accounting.rules.chart_of_accounts import LedgerAccount
from secretariat.features.accounting.rules.journal_entries import (
    AccountingEntry,
    build_journal_entries,
    select_period_entries,
)
from secretariat.features.association.queries import load_active_locks, load_association_detail, load_enabled_features
from secretariat.features.association.rules import compute_membership_period
from secretariat.features.dues.queries import load_invoice_rows
from secretariat.features.finance.models import Account
from secretariat.features.finance.rules import AccountKind
from secretariat.features.finance.rules.periods import (
    AccountingPeriod,
    choose_default_year,
    list_recent_quarters,
    list_years_since,
)


def load_period_accounts(session: Session, span: AccountingPeriod | None, today: date) -> PeriodAccounts:
    """Derive a period's entries, lists, totals and issues, in a constant number of SQL statements.

    Without ``span``, uses last year while it awaits closing, otherwise this year.
    """
    association, history, locks = load_association_detail(session), MoneyHistory(session), load_active_locks(session)
    all_entries = build_journal_entries(history.dues.values(), list(history.payments.values()), history.lines.values())
    this_year = compute_membership_period(association.year_kind, association.year_start_month, today)
    years = list_years_since(
        all_entries[0].on if all_entries else today, AccountingPeriod(this_year.starts_on, this_year.ends_on)
    )
    until = locks[-1].until if locks else None
    span = span or choose_default_year(today, years, until)
    year = compute_membership_period(association.year_kind, association.year_start_month, span.first_on)
    entries, numbers = select_period_entries(all_entries, *span), load_account_numbers(session)
    dues, payments, lines = (
        list_period_dues(session, history, span),
        list_period_payments(history, span),
        list_period_bank_lines(history, span),
    )
    figures = _hash_entries(entries, numbers)
    accounts = PeriodAccounts(
        association=association,
        span=span,
        year=year.label if span == (year.starts_on, year.ends_on) else "",
        today=today,
        years=tuple(years),
        quarters=tuple(list_recent_quarters(today, years[0])),
        entries=tuple(entries),
        members=history.members,
        numbers=numbers,
        figures=figures,
        payments=payments,
        dues=dues,
        lines=lines,
        totals=compute_cross_checked_totals(session, span, entries, dues, payments),
        gaps=(),
        invoices=tuple(
            replace(row, party_id=history.dues[row.due_id].party_id)
            for row in load_invoice_rows(session)
            if span.contains(row.issued_on)
        ),
        cheques=list_period_cheques(history, span),
        locked_until=until,
        features=load_enabled_features(session),
        files=tuple(
            copy_fields(AccountantExportRow, export, is_outdated=export.is_withdrawn or export.figures != figures)
            for export in load_period_exports(session, span)
        ),
        locking=next((copy_fields(PeriodLockRow, lock) for lock in locks if lock.until >= span.last_on), None),
    )
    for complete in PERIOD_DETAILS.enabled(accounts.features):
        accounts = complete(session, accounts)
    return replace(accounts, gaps=find_closing_issues(session, history, accounts))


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
        .where(~(Account.kind == AccountKind.ONLINE).label("is_online"), *overlaps)
    )
    names = {row[0]: row[1] for row in session.execute(query.order_by(BankStatement.first_on, BankStatement.id))}
    return [(name, load_attachment_content(session, digest)) for digest, name in names.items() if digest]


def _hash_entries(entries: Sequence[AccountingEntry], numbers: Mapping[LedgerAccount, str]) -> str:
    digest = hashlib.sha256()
    for entry in entries:
        for post, amount in entry.amounts:
            digest.update(f"{entry.on} {entry.piece} {numbers[post.account]} {post.party_id} {amount:.2f}\n".encode())
    return digest.hexdigest()
