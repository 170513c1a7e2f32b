"""Import and remove bank statements, and match their lines with the transactions of the ledger."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date, timedelta
from decimal import Decimal
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING

from sqlalchemy import select

from secretariat.core.errors import OperationCancelledError, UserError
from secretariat.core.i18n import N_, for_screen
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.core.progress import Progress
from secretariat.db.server_limits import wait_for_other_imports
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.base_service import BaseService, query_method
from secretariat.features.association.queries import load_currency, load_financial_years
from secretariat.features.bank.commands import MatchLine
from secretariat.features.bank.import_errors import (
    NotOnlinePaymentsError,
    UnansweredImportQuestionError,
    UndatedRefundsError,
)
from secretariat.features.bank.importing import StatementImporter
from secretariat.features.bank.opening_balances import give_opening_balance
from secretariat.features.bank.queries.counterparts import load_offered_counterparts
from secretariat.features.bank.queries.grouped_entries import find_entries_stored_whole
from secretariat.features.bank.queries.matched_lines import load_matched_lines
from secretariat.features.bank.queries.overview import load_bank_detail
from secretariat.features.bank.queries.reconciliation_lines import (
    load_member_proposals,
    load_unmatched_dates,
    load_unmatched_lines,
)
from secretariat.features.bank.queries.statements import (
    iter_statement_issues,
    load_bank_accounts,
    load_bank_lines,
    load_bank_statements,
    load_layout_answers,
)
from secretariat.features.bank.reading.statement_file import open_statement, propose_statement_columns
from secretariat.features.bank.recording import BankMatchRecorder, RepeatedLineError
from secretariat.features.bank.rows import AccountFinding, BankImportResult, BankOverview, ReconciliationLineRow
from secretariat.features.bank.rules.proposals import BankMatchProposal
from secretariat.features.bank.statement_removal import delete_statement
from secretariat.features.ledger.bank_matches import UNMATCH_ACTION, acquire_bank_lock, revert_matches
from secretariat.features.ledger.bank_models import BankLine, BankMatch, BankStatement
from secretariat.features.ledger.models import Account
from secretariat.importing.payment_questions import PaymentAnswers, PaymentInquiry

if TYPE_CHECKING:
    from secretariat.importing.proposal import ColumnProposal


_MAX_PLAUSIBLE_AGE = timedelta(days=548)  # the accounts of a year are closed within six months of its end


class _DryRunRollbackError(OperationCancelledError):
    """Raised to roll back the transaction of a dry run."""


class LineNotMatchedError(UserError):
    """Raised when an action needs a matched bank line but the line has no match."""


class ReconciliationActions(BaseService):
    """Match and unmatch bank lines."""

    def detail(self) -> BankOverview:
        """Return the data of the bank page: each account with its statements, lines and issues."""
        with self._store.read() as unit:
            return load_bank_detail(unit.session, self._today(unit))

    def unmatched_lines(self) -> tuple[ReconciliationLineRow, ...]:
        """Return the unmatched bank lines with their proposals, oldest first."""
        with self._store.read() as unit:
            return load_unmatched_lines(unit.session, self._today(unit))

    def proposals_for(self, line_id: int, party_id: int) -> tuple[BankMatchProposal, ...]:
        """Return the match proposals for a bank line that the user attributed to a member."""
        with self._store.read() as unit:
            return load_member_proposals(unit.session, self._today(unit), line_id, party_id)

    def matched_lines(self, year: int | None = None) -> tuple[ReconciliationLineRow, ...]:
        """Return the matched, categorised or ignored bank lines, optionally for one financial year."""
        with self._store.read() as unit:
            if year is None:
                return load_matched_lines(unit.session)

            period = load_financial_years(unit.session).get(year)
            in_year = BankLine.booked_on.between(period.starts_on, period.ends_on)
            return load_matched_lines(unit.session, in_year)

    def match(self, commands: Sequence[MatchLine]) -> Decimal:
        """Match bank lines in one action, all or none, and return their total amount.

        Raises ``AlreadyMatchedError``, or ``ValidationError`` if shares do not add up to their line or do not agree
        with their records. Raises ``RepeatedLineError`` if a line may record what is entered already.
        """
        with self._store.write(N_("{count} bank lines matched"), count=len(commands)) as unit:
            acquire_bank_lock(unit)
            recorder = BankMatchRecorder(unit, commands, self._today(unit))

            if len(commands) == 1:
                line = recorder.lines[commands[0].line_id]
                amount = format_money(line.amount, load_currency(unit.session))
                unit.label(
                    N_("Bank line of {day} matched: {amount}"), day=format_short_date(line.booked_on), amount=amount
                )

            ids = recorder.apply()
            if recorder.has_taken_numbers:
                unit.set_undo_handler(UNMATCH_ACTION, first_id=ids[0], last_id=ids[-1])
            return sum((line.amount for line in recorder.lines.values()), Decimal(0))

    def match_certain(self, commands: Sequence[MatchLine]) -> dict[int, str]:
        """Match lines in one action, apart from those that may record what is entered already.

        Returns why each of those was left out, by line id.
        """
        left_out: dict[int, str] = {}
        while kept := [command for command in commands if command.line_id not in left_out]:
            try:
                self.match(kept)
            except RepeatedLineError as error:
                left_out[error.line_id] = str(error)
            else:
                break
        return left_out

    def unmatch(self, line_id: int) -> None:
        """Remove a line's matches, cancelling payments that they created and restoring those they reversed.

        Raises ``LineNotMatchedError`` or ``PaymentReversedError``.
        """
        with self._store.write(N_("Bank line unmatched")) as unit:
            acquire_bank_lock(unit)
            revert_matches(unit, _load_line_matches(unit, line_id))

    def forget(self, line_id: int) -> None:
        """Stop using a line's match in proposals for the same payer or text.

        Raises ``LineNotMatchedError``.
        """
        with self._store.write(N_("Payer or text no longer remembered")) as unit:
            for match in _load_line_matches(unit, line_id):
                match.is_remembered = False


class BankService(ReconciliationActions):
    """Import bank statements and HelloAsso payments without duplicates, and match their lines."""

    accounts = query_method(load_bank_accounts)
    counterparts = query_method(load_offered_counterparts)
    statements = query_method(load_bank_statements)
    lines = query_method(load_bank_lines)
    unmatched_dates = query_method(load_unmatched_dates)

    def remove_statement(self, statement_id: int) -> None:
        """Delete a bank statement and its lines, except those that another file also contains.

        Raises ``LineStillMatchedError``.
        """
        with self._store.write() as unit:
            statement = unit.get(BankStatement, statement_id)
            unit.label(N_("Bank statement “{file}” removed"), file=statement.file_name)
            delete_statement(unit, statement)

    def statement_issues(self) -> tuple[AccountFinding, ...]:
        """Return the gaps and inconsistencies in the statements of all accounts."""
        with self._store.read() as unit:
            return tuple(iter_statement_issues(unit.session))

    def set_balance(self, statement_id: int, closing: Decimal) -> None:
        """Set the closing balance of a statement whose file had none."""
        with self._store.write(N_("Statement balance saved")) as unit:
            statement = unit.get(BankStatement, statement_id)
            statement.closing = closing
            statement.closing_on = statement.last_on
            give_opening_balance(unit, unit.get(Account, statement.account_id))

    def propose_columns(self, source: Path, progress: Progress | None = None) -> ColumnProposal:
        """Return the columns of a bank file for review. Raises ``UserError`` if it is not a table."""
        with self._store.read() as unit:
            remembered = load_layout_answers(unit.session)
        return propose_statement_columns(source, remembered, progress)

    def import_file(
        self,
        source: Path | bytes,
        *,
        file_name: str = "",
        answers: Mapping[str, str] | None = None,
        account_id: int | None = None,
        adds_account: bool = False,
        payments: PaymentAnswers | None = None,
        asks_refund_dates: bool = False,
        is_online_only: bool = False,
        dry_run: bool = False,
        progress: Progress | None = None,
    ) -> BankImportResult:
        """Import the new lines of a bank file, all or none; a dry run only reports the result.

        ``payments`` dates the refunds of online payments. The others are dated today or, with ``asks_refund_dates``,
        raise ``UndatedRefundsError``. With ``is_online_only``, a bank's file raises ``NotOnlinePaymentsError``.

        Raises ``UnansweredImportQuestionError`` or ``AmbiguousAccountError`` if the user must decide something,
        ``UserError`` for an unreadable or inconsistent file, and ``InfrastructureError``. Can be cancelled through
        ``progress``.
        """
        from secretariat.formats.table_reader import read_import_file

        progress = progress or Progress()
        name = file_name or (source.name if isinstance(source, Path) else "?")

        # The file is checked whole before anything is written.
        with self._store.read() as unit:
            remembered = load_layout_answers(unit.session)
            today = self._today(unit)
        content = read_import_file(source, progress) if isinstance(source, Path) else source
        read = partial(
            open_statement,
            content,
            file_name=name,
            answers=answers,
            remembered=remembered,
            today=today,
            progress=progress,
        )
        file = read()
        if any(section.split_entries for section in file.sections):
            with self._store.read() as unit:
                whole_entries = find_entries_stored_whole(unit.session, file)
            file = read(whole_entries=whole_entries)
        if file.question is not None:
            raise UnansweredImportQuestionError(file.question)
        if is_online_only and not file.is_online:
            raise NotOnlinePaymentsError(N_("“{file}” is not HelloAsso’s list of payments."), file=name)

        try:
            with self._store.write(N_("Bank statement “{file}” imported"), file=name) as write:
                wait_for_other_imports(write.session.connection(), progress)
                importer = StatementImporter(write, file, name, account_id=account_id, may_add_account=adds_account)
                inquiry = PaymentInquiry(payments or PaymentAnswers(), self._today(write))
                with inquiry.gathering():
                    results = importer.import_lines(progress, (answers or {}).get("twins", ""))
                    order_notes, order_advice = importer.record_orders()
                    questions = inquiry.questions
                    if asks_refund_dates and any(
                        back.key not in inquiry.answers.refund_dates for back in questions.refunds
                    ):
                        raise UndatedRefundsError(questions, results[0].currency)

                importer.store_original(content)
                importer.remember_answers(answers or {})
                write.session.flush()
                findings = tuple(iter_statement_issues(write.session))
                long_ago = write.now.date() - _MAX_PLAUSIBLE_AGE
                if dry_run:
                    raise _DryRunRollbackError
        except _DryRunRollbackError:
            pass

        last_on = max((result.last_on for result in results if result.last_on and result.added_count), default=date.max)
        return for_screen(
            BankImportResult(
                file_name=name,
                statements=results,
                is_doubled=file.is_doubled,
                is_written=not dry_run,
                findings=findings,
                order_notes=tuple(order_notes),
                order_advice=tuple(order_advice),
                payment_questions=questions if questions.refunds else None,
                stale_on=last_on if last_on < long_ago else None,
            )
        )


def _load_line_matches(unit: WriteUnit, line_id: int) -> Sequence[BankMatch]:
    if not (matches := unit.session.scalars(select(BankMatch).where(BankMatch.line_id == line_id)).all()):
        raise LineNotMatchedError(N_("This line is not matched yet."))
    return matches
