"""Provide the accounts of a period and export them for the accountant."""

from __future__ import annotations

import hashlib
from collections.abc import Collection
from pathlib import Path
from tempfile import TemporaryDirectory

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.atomic_write import write_atomically
from secretariat.core.errors import InfrastructureError, NotFoundError, UserError
from secretariat.core.i18n import N_
from secretariat.core.progress import Progress
from secretariat.core.tempfiles import register_temp_path
from secretariat.db.attachments import MAX_ATTACHMENT_SIZE, load_attachment_content, store_attachment
from secretariat.db.version_conflicts import check_value_unchanged
from secretariat.features.accounting import queries
from secretariat.features.accounting.commands import SetAccountNumbers
from secretariat.features.accounting.documents import AccountantArchive
from secretariat.features.accounting.models import AccountantExport, AccountNumber
from secretariat.features.accounting.rows import (
    AccountantExportResult,
    AccountingDocumentKind,
    PeriodAccounts,
)
from secretariat.features.accounting.rules.periods import AccountingPeriod
from secretariat.features.accounting.service.period_locks import PeriodLockActions
from secretariat.features.accounting.text import format_accounting_period
from secretariat.features.association.base_service import query_method
from secretariat.features.association.letterhead_data import build_letterhead
from secretariat.features.association.queries import load_logo


class EmptyPeriodError(UserError):
    """Raised when exporting a period that has no activity."""


class AccountingService(PeriodLockActions):
    """Derive the accounts, export them for the accountant and lock periods."""

    account_numbers = query_method(queries.load_account_numbers)

    def accounts(self, span: AccountingPeriod | None = None) -> PeriodAccounts:
        """Return the accounts of a period; by default last year while it awaits closing, else this year."""
        with self._store.read() as unit:
            return queries.load_period_accounts(unit.session, span, self._today(unit))

    def set_account_numbers(self, command: SetAccountNumbers) -> None:
        """Save the account numbers used by the accountant; they apply to all periods."""
        with self._store.write(N_("Numbers of the accounts changed")) as unit:
            check_value_unchanged(command.over, queries.load_account_numbers(unit.session))
            rows = {row.account: row for row in unit.session.scalars(select(AccountNumber))}
            for account, number in command.numbers.items():
                if account in rows:
                    rows[account].number = number
                elif number != account.value:
                    unit.add(AccountNumber(account=account, number=number))

    def export_archive(
        self,
        target: Path,
        span: AccountingPeriod,
        pieces: Collection[AccountingDocumentKind] = tuple(AccountingDocumentKind),
        progress: Progress | None = None,
    ) -> AccountantExportResult:
        """Write the accountant's ZIP archive atomically and store a copy. Does not lock the period.

        An earlier archive is reused if the content is unchanged, or if the period is locked and its figures are
        unchanged. Raises ``EmptyPeriodError``, ``InfrastructureError`` or ``OperationCancelledError``.
        """
        with self._store.read() as unit:
            accounts = queries.load_period_accounts(unit.session, span, self._today(unit))
            if accounts.is_empty:
                raise EmptyPeriodError(
                    N_("Nothing happened {span}: choose another period."), span=format_accounting_period(span)
                )
            with_statements = AccountingDocumentKind.LINES in pieces and "bank" in accounts.features
            originals = queries.load_original_statements(unit.session, span) if with_statements else ()
            archive = AccountantArchive(
                accounts, pieces, build_letterhead(accounts.association, load_logo(unit.session)), originals
            )
            contents, fingerprint = "/".join(archive.names), archive.compute_fingerprint()
            previous = _find_reusable_archive(unit.session, accounts, contents, fingerprint)
        with write_atomically(target) as partial, TemporaryDirectory(prefix=partial.stem, dir=partial.parent) as folder:
            try:
                content = previous or archive.build_zip(register_temp_path(Path(folder)), progress or Progress())
            except InfrastructureError as fault:  # report the archive's name, not that of a temporary file
                raise fault.__cause__ or fault from None
            partial.write_bytes(content)
        digest = hashlib.sha256(content).hexdigest()
        is_last = accounts.last_export is not None and accounts.last_export.digest == digest
        if not is_last and not self._store.is_read_only:
            with self._store.write(
                N_("File for the accountant made, {span}"), span=format_accounting_period(span)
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
                        figures=accounts.figures,
                        words=fingerprint,
                    )
                )
        return AccountantExportResult(digest=digest, names=archive.names, is_same=previous is not None)

    def write_stored_archive(self, digest: str, target: Path) -> None:
        """Write an exact copy of an earlier export. Raises ``NotFoundError`` if it was too large to store."""
        with self._store.read() as unit:
            content = load_attachment_content(unit.session, digest)
        with write_atomically(target) as partial:
            partial.write_bytes(content)


def _find_reusable_archive(session: Session, accounts: PeriodAccounts, contents: str, fingerprint: str) -> bytes | None:
    for export in queries.load_period_exports(session, accounts.span):
        is_final = (
            accounts.locking is not None and export.made_on > export.last_on and export.figures == accounts.figures
        )
        if not export.is_withdrawn and export.contents == contents and (is_final or export.words == fingerprint):
            try:
                return load_attachment_content(session, export.digest)
            except NotFoundError:  # it was too large to be kept
                return None
    return None
