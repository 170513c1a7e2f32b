"""Provide the accounts of a period, export them for the accountant, and lock periods."""

from __future__ import annotations

import hashlib
from collections.abc import Collection
from datetime import date, timedelta
from pathlib import Path

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.atomic_write import make_folder_beside, write_atomically
from secretariat.core.errors import InfrastructureError, NotFoundError, UserError
from secretariat.core.i18n import N_, document_language
from secretariat.core.locale_formatting import format_short_date, join_details
from secretariat.core.progress import Progress
from secretariat.core.roles import Permission
from secretariat.core.untrusted_files import write_untrusted_file
from secretariat.db.attachments import MAX_ATTACHMENT_SIZE, load_attachment_content, store_attachment
from secretariat.db.unit_of_work import WriteUnit
from secretariat.db.version_conflicts import check_value_unchanged
from secretariat.features.association.base_service import BaseService, query_method
from secretariat.features.association.letterhead_data import build_letterhead
from secretariat.features.association.models import PeriodLock
from secretariat.features.association.queries import (
    hold_active_locks,
    load_currency,
    load_financial_years,
    load_locked_until,
    load_logo,
)
from secretariat.features.closing.commands import SetAccountNumbers, SetClosingDate, UnlockAccounts
from secretariat.features.closing.documents.accountant_archive import AccountantArchive
from secretariat.features.closing.locked_parts import delete_unlocked_parts, store_locked_parts
from secretariat.features.closing.models import AccountantExport, AccountNumber
from secretariat.features.closing.queries.closing_checks import find_balance_issues
from secretariat.features.closing.queries.period_accounts import (
    load_account_numbers,
    load_first_date,
    load_original_statements,
    load_period_accounts,
    load_period_exports,
)
from secretariat.features.closing.rows import AccountantExportResult, AccountingDocumentKind, PeriodAccounts
from secretariat.features.closing.rules.closing_dates import ClosingSettings
from secretariat.features.closing.text import format_accounting_period, format_closing_issue
from secretariat.features.closing.year_changes import change_closing_date
from secretariat.features.ledger.models import Account
from secretariat.features.ledger.queries.accounts import load_account_balances
from secretariat.features.ledger.queries.entries import load_accounting_basis
from secretariat.features.ledger.rules.periods import AccountingPeriod


class InvalidLockDateError(UserError):
    """Raised when locking a date that is not past or is already locked, or unlocking one that is not locked."""


class EmptyPeriodError(UserError):
    """Raised when exporting a period that has no activity."""


class PeriodLockActions(BaseService):
    """Lock and unlock the accounts. Neither action can be undone, and both stay in the history."""

    locked_until = query_method(load_locked_until)

    def lock(self, until: date) -> None:
        """Lock the accounts up to and including a date. Raises ``InvalidLockDateError``."""
        with self._store.write(N_("Accounts locked until {date}"), date=format_short_date(until)) as unit:
            locks = hold_active_locks(unit.session, is_exclusive=True)
            today = self._today(unit)
            if until >= today:
                raise InvalidLockDateError(
                    N_("This period is not over. You can lock it from {date}."),
                    date=format_short_date(until + timedelta(days=1)),
                )
            if locks and until <= locks[-1].until:
                raise InvalidLockDateError(
                    N_("The accounts are already locked until {date}."), date=format_short_date(locks[-1].until)
                )

            _restate_later_openings(unit, until)
            basis = load_accounting_basis(unit.session).value
            person = self._store.person
            unit.add(PeriodLock(until=until, locked_on=today, locked_by=person, basis=basis))
            store_locked_parts(unit, until)
            unit.is_undoable = False

    def unlock(self, command: UnlockAccounts) -> None:
        """Unlock the accounts from a date on and mark the affected exports as withdrawn.

        Earlier dates stay locked. Raises ``InvalidLockDateError`` if the date is not locked.
        """
        message = N_("Accounts unlocked from {date} on: {reason}")
        with self._store.write(message, date=format_short_date(command.first_on), reason=command.reason) as unit:
            locks = hold_active_locks(unit.session, is_exclusive=True)
            day_before = command.first_on - timedelta(days=1)
            lifted = [lock for lock in locks if lock.until > day_before]
            if not lifted:
                raise InvalidLockDateError(
                    N_("Nothing is locked from {date} on."), date=format_short_date(command.first_on)
                )

            for lock in lifted:
                lock.unlocked_on = self._today(unit)
                lock.reason = command.reason

            # The dates before stay locked, under a lock of their own.
            has_past = (load_first_date(unit.session) or date.max) <= day_before
            if has_past and all(lock.until != day_before for lock in locks):
                values = PeriodLock.column_values(lifted[0]) | {"until": day_before, "unlocked_on": None, "reason": ""}
                unit.add(PeriodLock(**values))

            delete_unlocked_parts(unit, command.first_on)
            exports = select(AccountantExport).where(AccountantExport.last_on > day_before)
            for export in unit.session.scalars(exports).all():
                export.is_withdrawn = True
            late = select(Account).where(Account.opening_counts_from > command.first_on)
            for account in unit.session.scalars(late).all():
                account.opening_counts_from = command.first_on
            unit.is_undoable = False


class ClosingService(PeriodLockActions):
    """Derive the accounts, export them for the accountant and lock periods."""

    def balance_warnings(self, span: AccountingPeriod) -> list[str]:
        """Return a sentence for each reason to doubt the balances of a period."""
        with self._store.read() as unit:
            currency = load_currency(unit.session).code
            issues = find_balance_issues(unit.session, span, self._today(unit))
        return [join_details(*format_closing_issue(issue, currency)) for issue in issues]

    def accounts(self, span: AccountingPeriod | None = None) -> PeriodAccounts:
        """Return the accounts of a period; by default last year while it awaits closing, else this year."""
        with self._store.read() as unit:
            return load_period_accounts(unit.session, span, self._today(unit))

    def settings(self) -> ClosingSettings:
        """Return the financial years and what limits their change."""
        with self._store.read() as unit:
            today = self._today(unit)
            return ClosingSettings(
                years=load_financial_years(unit.session),
                first_on=load_first_date(unit.session) or today,
                locked_until=load_locked_until(unit.session),
                today=today,
            )

    def set_closing_date(self, command: SetClosingDate) -> None:
        """Move the closing date of the accounts. Raises ``PeriodLockedError`` if a locked year would move."""
        with self._store.write(N_("Closing date of the accounts changed")) as unit:
            change_closing_date(unit, command)
            unit.require_permission(Permission.MONEY)

    def set_account_numbers(self, command: SetAccountNumbers) -> None:
        """Save the account numbers used by the accountant; they apply to all periods.

        Raises ``StaleRecordError`` if they changed since they were displayed.
        """
        with self._store.write(N_("Account numbers changed")) as unit:
            check_value_unchanged(command.over, load_account_numbers(unit.session))
            rows = {row.account: row for row in unit.session.scalars(select(AccountNumber))}
            for account, number in command.numbers.items():
                if account in rows:
                    rows[account].number = number
                elif number != account.value:
                    unit.add(AccountNumber(account=account, number=number))

    @document_language()
    def export_archive(
        self,
        target: Path,
        span: AccountingPeriod,
        documents: Collection[AccountingDocumentKind] = tuple(AccountingDocumentKind),
        progress: Progress | None = None,
    ) -> AccountantExportResult:
        """Write the accountant's ZIP archive atomically and store a copy. Does not lock the period.

        An earlier archive is reused if the content is unchanged, or if the period is locked and its figures are
        unchanged. Raises ``EmptyPeriodError``, ``InfrastructureError`` or ``OperationCancelledError``.
        """
        with self._store.read() as unit:
            accounts = load_period_accounts(unit.session, span, self._today(unit))
            if accounts.is_empty:
                raise EmptyPeriodError(
                    N_("There are no transactions {span}. Choose another period."), span=format_accounting_period(span)
                )

            with_statements = AccountingDocumentKind.LINES in documents and "bank" in accounts.features
            originals = load_original_statements(unit.session, span) if with_statements else ()
            with_receipts = AccountingDocumentKind.RECEIPTS in documents
            receipts = _load_receipt_files(unit.session, accounts) if with_receipts else []

            letterhead = build_letterhead(accounts.association, load_logo(unit.session))
            archive = AccountantArchive(accounts, documents, letterhead, originals, receipts)
            contents = "/".join((*archive.names, *(name for name, _content in receipts)))
            fingerprint = archive.compute_fingerprint()
            previous = _find_reusable_archive(unit.session, accounts, contents, fingerprint)

        with write_atomically(target) as partial, make_folder_beside(partial) as folder:
            try:
                content = previous or archive.build_zip(folder, progress or Progress())
            except InfrastructureError as error:  # report the archive's name, not that of a temporary file
                raise error.__cause__ or error from None
            partial.write_bytes(content)

        digest = hashlib.sha256(content).hexdigest()
        is_last = accounts.last_export is not None and accounts.last_export.digest == digest
        if not is_last and self._store.can_write(Permission.MONEY):
            with self._store.write(
                N_("Accountant’s file created, {span}"), span=format_accounting_period(span)
            ) as write:
                if len(content) <= MAX_ATTACHMENT_SIZE:
                    store_attachment(write.session, content, file_name=target.name, media_type="application/zip")
                write.add(
                    AccountantExport(
                        first_on=span.first_on,
                        last_on=span.last_on,
                        made_on=accounts.today,
                        made_by=write.actor,
                        contents=contents,
                        digest=digest,
                        entries_hash=accounts.entries_hash,
                        fingerprint=fingerprint,
                    )
                )
        return AccountantExportResult(digest=digest, names=archive.names, is_same=previous is not None)

    def write_stored_archive(self, digest: str, target: Path) -> None:
        """Write an exact copy of an earlier export. Raises ``NotFoundError`` if it was too large to store."""
        with self._store.read() as unit:
            content = load_attachment_content(unit.session, digest)
        write_untrusted_file(target, content)


def _restate_later_openings(unit: WriteUnit, until: date) -> None:
    """Move to the first open date the opening balances dated later, leaving every balance as it is.

    Earlier balances are computed backwards from an opening, so a transaction entered before it would change them.
    """
    first_on = until + timedelta(days=1)
    balances = load_account_balances(unit.session, until, date.max)
    for account in unit.session.scalars(select(Account).where(Account.opened_on > first_on)).all():
        if (account.opening_counts_from or date.min) <= until:
            account.opened_on = first_on
            account.opening_balance = balances[account.id]


def _load_receipt_files(session: Session, accounts: PeriodAccounts) -> list[tuple[str, bytes]]:
    """Load ``(name, content)`` of a period's receipts; each name starts with its voucher number."""
    return [
        (f"{receipt.piece} {receipt.file_name}", load_attachment_content(session, receipt.digest))
        for receipt in accounts.receipts
    ]


def _find_reusable_archive(session: Session, accounts: PeriodAccounts, contents: str, fingerprint: str) -> bytes | None:
    """Load an earlier archive of the same files that has the same content, or the same figures if they are locked."""
    for export in load_period_exports(session, accounts.span):
        is_final = (
            accounts.lock is not None
            and export.made_on > export.last_on
            and export.entries_hash == accounts.entries_hash
        )
        if not export.is_withdrawn and export.contents == contents and (is_final or export.fingerprint == fingerprint):
            try:
                return load_attachment_content(session, export.digest)
            except NotFoundError:  # it was too large to be kept
                return None
    return None
