"""Import and remove bank statements; each import is one action."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date, timedelta
from decimal import Decimal
from pathlib import Path

from secretariat.core.errors import OperationCancelledError
from secretariat.core.i18n import N_
from secretariat.core.progress import Progress
from secretariat.features.accounting.models import BankStatement
from secretariat.features.association.base_service import query_method
from secretariat.features.bank import queries
from secretariat.features.bank.importing import StatementImporter, UnansweredImportQuestionError
from secretariat.features.bank.queries.reconciliation_lines import load_unmatched_dates
from secretariat.features.bank.rows import AccountFinding, BankImportResult
from secretariat.features.bank.service.reconciliation import ReconciliationActions
from secretariat.features.bank.service.statement_removal import delete_statement
from secretariat.formats.sandboxed_readers import open_statement

_MAX_PLAUSIBLE_AGE = timedelta(days=548)  # the accounts of a year are closed within six months of its end


class _DryRunRollbackError(OperationCancelledError):
    """Raised to roll back the transaction of a dry run."""


class BankService(ReconciliationActions):
    """Import bank statements and HelloAsso payments without duplicates, and match their lines."""

    accounts = query_method(queries.load_bank_accounts)
    statements = query_method(queries.load_bank_statements)
    lines = query_method(queries.load_bank_lines)
    unmatched_dates = query_method(load_unmatched_dates)

    def remove_statement(self, statement_id: int) -> None:
        """Delete a bank statement and its lines, except those that another file also contains.

        Raises ``LineStillMatchedError``, or ``UserError`` for lines in a locked period.
        """
        with self._store.write("") as unit:
            statement = unit.get(BankStatement, statement_id)
            unit.label(N_("Bank statement “{file}” removed"), file=statement.file_name)
            delete_statement(unit, statement)

    def statement_issues(self) -> tuple[AccountFinding, ...]:
        """Return the gaps and inconsistencies in the statements of all accounts."""
        with self._store.read() as unit:
            return tuple(queries.iter_statement_issues(unit.session))

    def set_balance(self, statement_id: int, closing: Decimal) -> None:
        """Set the closing balance of a statement whose file had none."""
        with self._store.write(N_("Balance of the statement typed")) as unit:
            statement = unit.get(BankStatement, statement_id)
            statement.closing, statement.closing_on = closing, statement.last_on

    def import_file(
        self,
        source: Path | bytes,
        *,
        file_name: str = "",
        answers: Mapping[str, str] | None = None,
        account_id: int | None = None,
        adds_account: bool = False,
        dry_run: bool = False,
        progress: Progress | None = None,
    ) -> BankImportResult:
        """Import the new lines of a bank file, all or none; a dry run only reports the result.

        Raises ``UnansweredImportQuestionError`` or ``AmbiguousAccountError`` if the user must decide something,
        ``UserError`` for an unreadable or inconsistent file, and ``InfrastructureError``. Can be cancelled through
        ``progress``.
        """
        from secretariat.formats.table_reader import read_import_file

        progress = progress or Progress()
        name = file_name or (source.name if isinstance(source, Path) else "?")
        with self._store.read() as unit:
            remembered = queries.load_layout_answers(unit.session)
        content = read_import_file(source, progress) if isinstance(source, Path) else source
        file = open_statement(content, file_name=name, answers=answers, remembered=remembered, progress=progress)
        if file.question is not None:
            raise UnansweredImportQuestionError(file.question)
        try:
            with self._store.write(N_("Bank statement “{file}” imported"), file=name) as write:
                importer = StatementImporter(write, file, name, account_id=account_id, may_add_account=adds_account)
                results = importer.import_lines(progress, (answers or {}).get("twins", ""))
                importer.store_original(content)
                importer.remember_answers(answers or {})
                write.session.flush()
                findings, long_ago = (
                    tuple(queries.iter_statement_issues(write.session)),
                    write.now.date() - _MAX_PLAUSIBLE_AGE,
                )
                if dry_run:
                    raise _DryRunRollbackError
        except _DryRunRollbackError:
            pass
        last_on = max((result.last_on for result in results if result.last_on and result.added_count), default=date.max)
        return BankImportResult(
            file_name=name,
            statements=results,
            is_doubled=file.is_doubled,
            is_written=not dry_run,
            findings=findings,
            stale_on=last_on if last_on < long_ago else None,
        )
