"""Import the lines of a bank statement once each, however often and in whatever format they appear."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from itertools import chain, islice

from sqlalchemy import select

from secretariat.core.i18n import N_, _
from secretariat.core.money import XPF
from secretariat.core.progress import Progress
from secretariat.db.attachments import MAX_ATTACHMENT_SIZE, store_attachment
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.models import Association
from secretariat.features.bank.account_resolver import StatementAccountResolver
from secretariat.features.bank.erased_payers import ErasedPayers
from secretariat.features.bank.import_errors import (
    ImplausibleStatementError,
    UnansweredImportQuestionError,
)
from secretariat.features.bank.known_lines import DuplicateLineDetector, KnownInstalments, build_order_conflict_error
from secretariat.features.bank.online_details import build_detail_columns, store_refusals, update_details
from secretariat.features.bank.opening_balances import give_opening_balance
from secretariat.features.bank.rows import StatementImportResult
from secretariat.features.bank.rules.cents import from_cents, from_optional_cents
from secretariat.features.bank.text.imports import PER_FILE_QUESTIONS, build_duplicates_question
from secretariat.features.dues.importing.online_orders import OrderRecorder
from secretariat.features.dues.importing.order_lists import save_order_list
from secretariat.features.ledger.bank_models import BankLayout, BankLine, BankStatement
from secretariat.features.ledger.models import Account
from secretariat.formats.statements.order_texts import parse_ticket_number
from secretariat.formats.statements.statement_types import (
    OnlinePaymentDetails,
    StatementFile,
    StatementLine,
    StatementSection,
)
from secretariat.importing.left_out import LeftOutAmount

_BATCH_SIZE = 2_000


class StatementImporter:
    """Import one bank file.

    ``account_id`` is the account chosen by the user; ``may_add_account`` allows creating a new one. The constructor
    finds the account of each section: it raises ``AmbiguousAccountError`` if the user must choose, and
    ``ImplausibleStatementError`` for a date far in the future.
    """

    def __init__(
        self, unit: WriteUnit, file: StatementFile, file_name: str, *, account_id: int | None, may_add_account: bool
    ) -> None:
        # Matching bank lines takes the same lock.
        unit.session.execute(select(Association.id).with_for_update())

        self._unit = unit
        self._file = file
        self._file_name = file_name
        self._chosen_account = None if account_id is None else unit.get(Account, account_id)

        self._layout = unit.session.scalar(select(BankLayout).where(BankLayout.layout == file.layout))
        self._first_blocks = list(islice(file.blocks, 1))  # read ahead, to recognise the account by its lines
        resolver = StatementAccountResolver(
            unit,
            file,
            file_name,
            first_blocks=self._first_blocks,
            chosen_account=self._chosen_account,
            usual_id=self._layout.account_id if self._layout else None,
            may_add_account=may_add_account,
        )
        self._accounts = resolver.get_or_create_accounts()

        # Like the accounts, the statements and counts are found by the index of their section.
        self._statements: dict[int, BankStatement] = {}
        self._added_counts = [0] * len(file.sections)
        self._totals_after_closing = [0] * len(file.sections)
        self._signs: set[bool] = set()  # True for money received, False for money spent
        self._valid_references: set[str] = set()  # of the orders whose payments the file shows as received

    def import_lines(self, progress: Progress, duplicates_answer: str = "") -> tuple[StatementImportResult, ...]:
        """Insert the new lines and return one result per section of the file. Can be cancelled.

        ``duplicates_answer`` (``same`` or ``other``) decides on lines that share only their date and amount with stored
        ones; ``UnansweredImportQuestionError`` is raised if it is needed but empty. Also raises
        ``ImplausibleStatementError``.
        """
        session = self._unit.session
        sections = self._file.sections
        detectors = [DuplicateLineDetector(session, account, self._file.layout) for account in self._accounts]
        instalments = [KnownInstalments(session, account) for account in self._accounts]

        self._insert_certain_lines(detectors, instalments, progress)
        self._pair_deferred_lines(detectors, duplicates_answer)

        for index, section in enumerate(sections):
            detector = detectors[index]
            remaining = detector.resolve_deferred(are_same=duplicates_answer == "same")
            instalments[index].identify_refunds(section)
            for refund in self._list_refund_lines(detector, section):
                remaining.append(refund)
                self._count_refund(index, refund)
            self._insert_missing_lines(index, remaining)
            self._complete_statement(index, detector)

        if self._file.is_online:
            store_refusals(self._unit, sections)
        for account in dict.fromkeys(self._accounts):
            give_opening_balance(self._unit, account)
        return tuple(self._build_result(index, section) for index, section in enumerate(sections))

    def _insert_certain_lines(
        self, detectors: Sequence[DuplicateLineDetector], instalments: Sequence[KnownInstalments], progress: Progress
    ) -> None:
        """Read the file and insert the lines that are certainly new; the detectors keep the possible duplicates."""
        sections = self._file.sections
        total = sum(section.count for section in sections)
        done = 0
        erased_payers = ErasedPayers(self._unit.session)
        for index, read_lines in chain(self._first_blocks, self._file.blocks):
            lines = list(map(instalments[index].identify, read_lines))
            if self._file.is_online:
                self._valid_references.update(line.reference for line in lines if line.amount > 0)
                lines = list(map(erased_payers.hide, lines))
            if self._accounts[index].currency == XPF.code and any(line.amount % 100 for line in lines):
                message = N_("“{file}” has amounts with cents, but “{name}” is in francs. Check the file.")
                raise ImplausibleStatementError(message, file=self._file_name, name=self._accounts[index].display_name)

            progress.update(done, total, _("Reading the statement"))
            done += len(lines)

            closing_on = sections[index].closing_on or date.max
            self._totals_after_closing[index] += sum(line.amount for line in lines if line.booked_on > closing_on)
            self._signs.update(line.amount > 0 for line in lines if line.amount)

            existing_ids = self._load_ids_by_fingerprint(index, lines)
            update_details(self._unit, lines, existing_ids)
            self._insert_lines(index, detectors[index].filter_new(lines, existing_ids))

    def _pair_deferred_lines(self, detectors: Sequence[DuplicateLineDetector], duplicates_answer: str) -> None:
        """Pair the possible duplicates with stored lines, and ask about the others unless the user has answered."""
        for detector in detectors:
            detector.pair_deferred()
            if conflict := detector.find_conflicting_order():
                raise build_order_conflict_error(conflict)

        if not duplicates_answer:
            pairs = [pair for detector in detectors for pair in detector.iter_possible_duplicates()]
            if pairs:
                raise UnansweredImportQuestionError(build_duplicates_question(pairs, self._accounts[0].currency))

    def _list_refund_lines(self, detector: DuplicateLineDetector, section: StatementSection) -> list[StatementLine]:
        if not section.refunded:
            return []
        return list(detector.iter_refund_lines(section, OrderRecorder(self._unit).date_refund_line))

    def _count_refund(self, index: int, refund: StatementLine) -> None:
        """Count a refund among the lines of its section, where it was counted as pending."""
        section = self._file.sections[index]
        section.count += 1
        section.total += refund.amount
        section.pending -= 1
        section.first_on = min(section.first_on or date.max, refund.booked_on)
        section.last_on = max(section.last_on or date.min, refund.booked_on)

    def _insert_missing_lines(self, index: int, lines: Sequence[StatementLine]) -> None:
        # An account listed twice in the file defers each line twice, so some may be stored by now.
        for start in range(0, len(lines), _BATCH_SIZE):
            batch = lines[start : start + _BATCH_SIZE]
            existing_ids = self._load_ids_by_fingerprint(index, batch)
            self._insert_lines(index, [line for line in batch if line.fingerprint not in existing_ids])

    def _complete_statement(self, index: int, detector: DuplicateLineDetector) -> None:
        """Save a section's duplicates and last balance in its statement.

        A section without new lines has a statement only to keep the user's answer, or a balance that is new.
        """
        section = self._file.sections[index]
        has_lines = section.count or section.refunded or section.refused
        if detector.is_answered or not (has_lines or self._is_known_balance(index)):
            self._get_or_create_statement(index)

        statement = self._statements.get(index)
        if statement is None:
            return

        statement.shared = detector.build_shared_lines()
        if self._totals_after_closing[index] and statement.closing is not None:
            statement.closing += from_cents(self._totals_after_closing[index])
            statement.closing_on = statement.last_on

    def _insert_lines(self, index: int, lines: Sequence[StatementLine]) -> None:
        if lines:
            foreign_keys = {
                "account_id": self._accounts[index].id,
                "statement_id": self._get_or_create_statement(index).id,
            }
            rows = [line._asdict() | foreign_keys | {"amount": from_cents(line.amount)} for line in lines]
            for row in rows:
                details = row.pop("details")
                if self._file.is_online:
                    row.update(build_detail_columns(details or OnlinePaymentDetails()))
            self._unit.insert_rows(BankLine, rows)
            self._added_counts[index] += len(lines)

    def record_orders(self) -> tuple[list[str], list[str]]:
        """Record the imported payments of the orders whose items are known, and return ``(changes, advice)``."""
        if not self._file.is_online:
            return [], []

        refunds = (refund for section in self._file.sections for refund in section.refunded)
        recorder = OrderRecorder(self._unit)
        recorder.record_payments_list(
            (refund.reference, date.fromisoformat(refund.iso_day), from_cents(refund.amount))
            for refund in refunds
            if refund.amount > 0 and not parse_ticket_number(refund.text)
        )

        if any(self._added_counts):
            recorder.note_unknown_members()
            save_order_list(self._unit, self._valid_references)
        return recorder.notes, recorder.advice

    def store_original(self, content: bytes) -> None:
        """Store the original file for the accountant, if it added a statement and is not too large.

        Website exports are not stored because they contain people's form answers.
        """
        if self._statements and not self._file.is_online and len(content) <= MAX_ATTACHMENT_SIZE:
            kind = "application/octet-stream"
            digest = store_attachment(self._unit.session, content, file_name=self._file_name, media_type=kind)
            for statement in self._statements.values():
                statement.digest = digest

    def remember_answers(self, answers: Mapping[str, str]) -> None:
        """Save the answers, and the chosen account if the file names none, for files of the same layout."""
        row = self._layout or BankLayout(layout=self._file.layout, answers={})
        is_named = any(section.number for section in self._file.sections)
        account_id = row.account_id if is_named or self._chosen_account is None else self._chosen_account.id

        # Once the user has chosen the columns, the earlier answers are about other ones.
        saved_answers = {} if "columns" in answers else dict(row.answers)
        saved_answers |= {topic: answer for topic, answer in answers.items() if topic not in PER_FILE_QUESTIONS}
        if len(self._signs) > 1:  # next month's file may hold credits only
            saved_answers["signed"] = "yes"

        if (row.account_id, row.answers) != (account_id, saved_answers):
            row.account_id = account_id
            row.answers = saved_answers
            self._unit.add(row)

    def _load_ids_by_fingerprint(self, index: int, lines: Sequence[StatementLine]) -> dict[int, int]:
        """Return the ids of those lines that are already stored, by fingerprint."""
        same = BankLine.fingerprint.in_([line.fingerprint for line in lines])
        query = select(BankLine.fingerprint, BankLine.id).where(BankLine.account_id == self._accounts[index].id, same)
        return dict(self._unit.session.execute(query).all())

    def _get_or_create_statement(self, index: int) -> BankStatement:
        """Return the statement record of a section, creating it on first use."""
        if index not in self._statements:
            section = self._file.sections[index]
            first_on = section.first_on or section.closing_on or self._unit.now.date()
            self._statements[index] = self._unit.add(
                BankStatement(
                    account_id=self._accounts[index].id,
                    file_name=self._file_name,
                    layout=self._file.layout,
                    first_on=first_on,
                    last_on=section.last_on or first_on,
                    line_count=section.count,
                    total=from_cents(section.total),
                    opening=from_optional_cents(section.opening),
                    closing=from_optional_cents(section.closing),
                    closing_on=section.closing_on,
                    unread_count=section.unread_count,
                    had_opening_balance=self._accounts[index].opened_on is not None,
                )
            )
        return self._statements[index]

    def _is_known_balance(self, index: int) -> bool:
        """Return whether another statement of the account has the same closing balance and date."""
        section = self._file.sections[index]
        query = select(BankStatement.id).where(
            BankStatement.account_id == self._accounts[index].id,
            BankStatement.closing == from_optional_cents(section.closing),
            BankStatement.closing_on == section.closing_on,
        )
        return self._unit.session.scalar(query.limit(1)) is not None

    def _build_result(self, index: int, section: StatementSection) -> StatementImportResult:
        skipped = section.skipped if self._file.is_online else ()
        return StatementImportResult(
            account=self._accounts[index].display_name,
            currency=self._accounts[index].currency,
            first_on=section.first_on,
            last_on=section.last_on,
            line_count=section.count,
            added_count=self._added_counts[index],
            total=from_cents(section.total),
            opening=from_optional_cents(section.opening),
            closing=from_optional_cents(section.closing),
            pending_count=section.pending,
            foreign_count=section.foreign,
            unread_count=section.unread_count,
            unread=tuple((line, cell) for line, cell in section.unread),
            left_out=tuple(LeftOutAmount(line, payer, from_optional_cents(cents)) for line, payer, cents in skipped),
        )
