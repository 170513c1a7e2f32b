"""Import the lines of a bank statement once each, however often and in whatever format they appear."""

from __future__ import annotations

import enum
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from datetime import date, timedelta
from decimal import Decimal
from itertools import chain, count, islice
from typing import NamedTuple

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_list, format_short_date
from secretariat.core.money import XPF
from secretariat.core.progress import Progress
from secretariat.core.text_normalization import normalize
from secretariat.db.attachments import MAX_ATTACHMENT_SIZE, store_attachment
from secretariat.db.bulk_insert import iter_id_ranges
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.models import Association
from secretariat.features.association.queries import load_currency, load_first_unlocked_date
from secretariat.features.bank.erased_payers import ErasedPayers
from secretariat.features.bank.online_details import build_detail_columns, store_refusals, update_details
from secretariat.features.bank.rows import StatementImportResult
from secretariat.features.bank.rules.line_text_parsing import are_line_texts_compatible
from secretariat.features.bank.rules.matching_types import BankMovement
from secretariat.features.bank.rules.statement_checks import find_opening_balance, is_same_account
from secretariat.features.bank.text import PER_FILE_QUESTIONS, QUESTIONS, build_duplicates_question
from secretariat.features.dues.service.online_orders import OrderRecorder
from secretariat.features.ledger.bank_models import BankLayout, BankLine, BankStatement
from secretariat.features.ledger.models import Account
from secretariat.features.ledger.mutations import add_account
from secretariat.features.ledger.rules.kinds import ZERO, AccountKind
from secretariat.formats.statements.bank_keywords import parse_ticket_number
from secretariat.formats.statements.statement_types import (
    OnlinePaymentDetails,
    RefundedOrderPayment,
    StatementFile,
    StatementLine,
    StatementQuestion,
    StatementSection,
)


class AccountFit(enum.IntEnum):
    """Rank how well a file fits a bank account."""

    DOUBTED = 0
    """The balance does not follow, no line of the same dates is shared, or the layout is new."""
    USUAL = 1
    """The layout matches earlier files, and there is no other evidence."""
    SHARED = 2
    """Some of the file's lines are already in the account."""
    FOLLOWING = 3
    """The file's balance agrees with the account's."""


def compute_account_fit(
    session: Session,
    account: Account,
    section: StatementSection,
    lines: Sequence[StatementLine],
    layout: str | None,
) -> AccountFit:
    """Rate how well a section of a statement file fits an account.

    Args:
        lines: The first lines of the section.
        layout: The file's layout, or None if the user already assigned that layout to this account.
    """
    statements = session.scalars(select(BankStatement).filter_by(account_id=account.id)).all()
    stored_counts = _count_stored_lines(session, account, section)
    shared_count = (stored_counts & Counter((line.booked_on, line.amount) for line in lines)).total()

    balance_agrees = _does_balance_agree(session, account, statements, section)
    if balance_agrees:
        return AccountFit.FOLLOWING

    # One shared line is enough only if no balance says otherwise.
    if shared_count > 1 or (shared_count and balance_agrees is None):
        return AccountFit.SHARED
    if balance_agrees is False:
        return AccountFit.DOUBTED

    has_all_lines = len(lines) == section.count
    if has_all_lines and _do_dates_overlap(section, lines, statements, [day for day, _amount in stored_counts]):
        return AccountFit.DOUBTED

    is_usual_layout = layout is None or any(statement.layout == layout for statement in statements)
    return AccountFit.USUAL if is_usual_layout else AccountFit.DOUBTED


def _count_stored_lines(session: Session, account: Account, section: StatementSection) -> Counter[tuple[date, int]]:
    """Count an account's lines within the dates of a section, by ``(date, amount in cents)``."""
    in_period = BankLine.booked_on.between(section.first_on or date.max, section.last_on or date.min)
    query = (
        select(BankLine.booked_on, BankLine.amount, func.count())
        .where(BankLine.account_id == account.id, in_period)
        .group_by(BankLine.booked_on, BankLine.amount)
    )
    return Counter({(day, _to_cents(amount)): count for day, amount, count in session.execute(query)})


def _do_dates_overlap(
    section: StatementSection,
    lines: Sequence[StatementLine],
    statements: Sequence[BankStatement],
    stored_days: Sequence[date],
) -> bool:
    """Return whether a stored line is strictly within a section's dates, or a new line within a statement's."""
    if section.first_on and section.last_on and any(section.first_on < day < section.last_on for day in stored_days):
        return True
    return any(statement.first_on < line.booked_on < statement.last_on for statement in statements for line in lines)


def _does_balance_agree(
    session: Session, account: Account, statements: Sequence[BankStatement], section: StatementSection
) -> bool | None:
    """Return whether a balance in the file equals the account's on that date; None if either has none."""
    closed = [
        (statement.closing_on or statement.last_on, _to_cents(statement.closing))
        for statement in statements
        if statement.closing is not None
    ]
    if section.closing is None or section.first_on is None or section.last_on is None or not closed:
        return None

    opening = section.closing - section.total if section.opening is None else section.opening
    if opening in (closing for _day, closing in closed):
        return True

    # Balances of different dates agree if they lead back to the same balance before the account's first line.
    by_day = select(BankLine.booked_on, func.sum(BankLine.amount)).where(BankLine.account_id == account.id)
    sums = [(day, _to_cents(amount)) for day, amount in session.execute(by_day.group_by(BankLine.booked_on))]

    def compute_initial_balance(on: date, balance: int) -> int:
        return balance - sum(amount for day, amount in sums if day <= on)

    closing_on = section.closing_on or section.last_on
    starts = {
        compute_initial_balance(section.first_on - timedelta(days=1), opening),
        compute_initial_balance(closing_on, section.closing),
    }
    return any(compute_initial_balance(*dated_balance) in starts for dated_balance in closed)


def _to_cents(amount: Decimal) -> int:
    return int(amount.scaleb(2))


class _StoredLine(NamedTuple):
    text: str
    reference: str
    payment_reference: str
    is_same_layout: bool


class _KnownInstalments:
    """Recognise the stored payments of online orders by their own reference, even if their date or payer changed."""

    def __init__(self, session: Session, account: Account) -> None:
        self._lines: dict[tuple[str, str], list[BankLine]] = {}  # by (order reference, payment reference)
        self._taken_fingerprints: set[int] = set()
        if account.kind is AccountKind.ONLINE:
            query = select(BankLine).where(BankLine.account_id == account.id, BankLine.payment_reference != "")
            for line in session.scalars(query):
                self._lines.setdefault((line.reference, line.payment_reference), []).append(line)
                self._taken_fingerprints.add(line.fingerprint)

    def identify(self, line: StatementLine) -> StatementLine:
        """Give a known payment its stored fingerprint, and any other one a fingerprint that no known payment has.

        Raises ``ImplausibleStatementError`` if a known payment has another amount.
        """
        if not line.payment_reference:
            return line

        if known := self._lines.get((line.reference, line.payment_reference)):
            fingerprints = [stored.fingerprint for stored in known if _to_cents(stored.amount) == line.amount]
            if not fingerprints:
                raise _build_order_conflict_error(line)
            return line if line.fingerprint in fingerprints else line._replace(fingerprint=fingerprints[0])

        while line.fingerprint in self._taken_fingerprints:
            line = line._replace(fingerprint=line.fingerprint + 1)
        return line

    def identify_refunds(self, section: StatementSection) -> None:
        """Give a section's refunded payments the date and the e-mail with which they were stored."""
        for index, refund in enumerate(section.refunded):
            if known := self._lines.get((refund.reference, refund.payment_reference)):
                stored = known[0]
                section.refunded[index] = refund._replace(iso_day=stored.booked_on.isoformat(), email=stored.email)


def _build_order_conflict_error(line: StatementLine) -> ImplausibleStatementError:
    message = N_(
        "Order {order} of {day} was already imported with different amounts. Always use the same kind of "
        "export, or export only the missing days."
    )
    return ImplausibleStatementError(message, order=line.reference, day=format_short_date(line.booked_on))


class DuplicateLineDetector:
    """Pair incoming lines one-to-one with an account's stored lines of the same date and amount.

    A line is a duplicate if its text is compatible too; otherwise the user must decide. HelloAsso exports each form
    separately, so its lines also need the same payer and, in the same layout, the same order.
    """

    def __init__(self, session: Session, account: Account, layout: str) -> None:
        self._session = session
        self._is_online = account.kind is AccountKind.ONLINE
        statements = session.scalars(select(BankStatement).filter_by(account_id=account.id)).all()
        self._periods = {(statement.first_on, statement.last_on) for statement in statements}
        self._is_same_layout = {statement.id: statement.layout == layout for statement in statements}

        # The pairs that earlier imports made are not asked about again.
        self._earlier_ids_by_fingerprint: dict[int, int] = {}
        for statement in statements:
            if statement.layout == layout and statement.shared:
                for line_id, fingerprint in statement.shared["prints"].items():
                    self._earlier_ids_by_fingerprint[fingerprint] = int(line_id)

        self._loaded_days: set[date] = set()
        self._lines: dict[tuple[date, int], dict[int, _StoredLine]] = {}  # by (date, cents), then by id
        # The ids of the online lines imported in another layout, by (date, order reference, payer).
        self._orders: dict[tuple[date, str, str], set[int]] = {}

        self._deferred: list[StatementLine] = []
        self._paired_ids: set[int] = set()
        self._fingerprints: dict[str, int] = {}  # of the incoming lines, by the id of the stored line that they repeat
        self.is_answered = False  # the user confirmed a duplicate, which must be saved

    def filter_new(self, lines: Sequence[StatementLine], ids_by_fingerprint: Mapping[int, int]) -> list[StatementLine]:
        """Return the lines that are certainly new, and defer the possible duplicates."""
        self._paired_ids.update(ids_by_fingerprint.values())
        unknown = [line for line in lines if line.fingerprint not in ids_by_fingerprint]
        self._load_stored_lines({line.booked_on for line in unknown} - self._loaded_days)
        self._deferred += filter(self._may_be_duplicate, unknown)
        return [line for line in unknown if not self._may_be_duplicate(line)]

    def pair_deferred(self) -> None:
        """Pair the deferred lines with stored lines by text. Call after filtering all lines."""
        for lines in self._lines.values():
            for line_id in self._paired_ids.intersection(lines):
                del lines[line_id]

        for line in self._deferred:
            earlier_id = self._earlier_ids_by_fingerprint.get(line.fingerprint, 0)
            if earlier_id in self._get_unpaired(line):
                self._pair(earlier_id, line)

        paired_fingerprints = set(self._fingerprints.values())
        undecided = []
        for line in self._deferred:
            if line.fingerprint in paired_fingerprints:
                continue
            if duplicate_id := self._find_duplicate_id(line):
                self._pair(duplicate_id, line)
            else:
                undecided.append(line)
        self._deferred = undecided

    def find_conflicting_order(self) -> StatementLine | None:
        """Return a line whose order is already stored with other amounts, or None. Call after pairing.

        This happens when one export lists tickets and another lists payments.
        """
        return next((line for line in self._deferred if self._get_order_line_ids(line) - self._paired_ids), None)

    def iter_possible_duplicates(self) -> Iterator[tuple[BankMovement, str]]:
        """Yield each undecided line with the text of an unpaired stored line. Call after pairing."""
        if self._is_online:
            return
        for line in self._deferred:
            if (stored := next(iter(self._get_unpaired(line).values()), None)) is not None:
                movement = BankMovement(0, line.booked_on, _from_cents(line.amount), self._build_comparison_text(line))
                yield movement, stored.text

    def resolve_deferred(self, *, are_same: bool) -> list[StatementLine]:
        """Return the deferred lines that are new; ``are_same`` treats possible duplicates as duplicates."""
        new = []
        for line in self._deferred:
            unpaired = self._get_unpaired(line)
            if are_same and not self._is_online and unpaired:
                self._pair(next(iter(unpaired)), line)
                self.is_answered = True
            else:
                new.append(line)
        return new

    def iter_refund_lines(self, section: StatementSection) -> Iterator[StatementLine]:
        """Yield a debit, on the day of its payment, for each stored order that the file marks as refunded."""
        for refund in section.refunded:
            paid = self._find_refunded_line(refund)
            if paid is None:
                continue

            self._paired_ids.add(paid.id)
            yield StatementLine(
                # The fingerprints of a file's lines are positive, so this one is free, and the same at each import.
                fingerprint=-paid.id,
                booked_on=paid.booked_on,
                amount=_to_cents(-paid.amount),
                text=_("Refunded: {text}", text=paid.text),
                payer=paid.payer,
                iban="",
                email=paid.email,
                reference=refund.reference,
                payment_reference="",
                value_on=None,
            )

    def build_shared_lines(self) -> dict[str, object] | None:
        """Return the duplicates in the format of ``BankStatement.shared``, or None if there are none."""
        id_ranges = [list(id_range) for id_range in iter_id_ranges(sorted(self._paired_ids), len(self._paired_ids))]
        return {"runs": id_ranges, "prints": self._fingerprints} if id_ranges else None

    def _find_refunded_line(self, refund: RefundedOrderPayment) -> BankLine | None:
        """Return the unpaired stored line of the payment that was refunded, preferring one with the same text."""
        # The line of an erased payer has only its order's reference.
        emails = (refund.email, "") if refund.reference else (refund.email,)
        query = (
            select(BankLine)
            .filter_by(reference=refund.reference, booked_on=date.fromisoformat(refund.iso_day))
            .where(BankLine.email.in_(emails), BankLine.statement_id.in_(self._is_same_layout))
        )
        if refund.payment_reference:
            query = query.where(BankLine.payment_reference.in_(("", refund.payment_reference)))

        # A ticket is identified by its number, even if a promo code changed its amount.
        is_same_payment = BankLine.amount == _from_cents(refund.amount)
        if parse_ticket_number(refund.text):
            is_same_payment |= BankLine.text == refund.text

        query = query.where(is_same_payment).order_by(BankLine.text != refund.text, BankLine.id)
        candidates = self._session.scalars(query).all()
        return next((line for line in candidates if line.id not in self._paired_ids), None)

    def _load_stored_lines(self, days: set[date]) -> None:
        self._loaded_days |= days
        covered_dates = [day for day in days if any(first <= day <= last for first, last in self._periods)]
        if not covered_dates:
            return

        in_earlier_statement = BankLine.statement_id.in_(self._is_same_layout)
        query = select(BankLine).where(in_earlier_statement, BankLine.booked_on.in_(covered_dates))
        for line in self._session.scalars(query.order_by(BankLine.id)):
            stored = _StoredLine(
                text=self._build_comparison_text(line),
                reference=line.reference,
                payment_reference=line.payment_reference,
                is_same_layout=self._is_same_layout[line.statement_id],
            )
            self._lines.setdefault((line.booked_on, _to_cents(line.amount)), {})[line.id] = stored
            if self._is_online and line.reference and line.amount > 0 and not stored.is_same_layout:
                self._orders.setdefault((line.booked_on, line.reference, stored.text), set()).add(line.id)

    def _find_duplicate_id(self, line: StatementLine) -> int | None:
        for line_id, stored in self._get_unpaired(line).items():
            if self._is_duplicate(stored, line):
                return line_id
        return None

    def _get_order_line_ids(self, line: StatementLine) -> set[int]:
        if not self._orders or line.amount <= 0:
            return set()
        return self._orders.get((line.booked_on, line.reference, self._build_comparison_text(line)), set())

    def _may_be_duplicate(self, line: StatementLine) -> bool:
        return (line.booked_on, line.amount) in self._lines or bool(self._get_order_line_ids(line))

    def _get_unpaired(self, line: StatementLine) -> dict[int, _StoredLine]:
        return self._lines.get((line.booked_on, line.amount), {})

    def _pair(self, line_id: int, line: StatementLine) -> None:
        del self._get_unpaired(line)[line_id]
        self._paired_ids.add(line_id)
        self._fingerprints[str(line_id)] = line.fingerprint

    def _build_comparison_text(self, line: StatementLine | BankLine) -> str:
        if self._is_online:
            return normalize(line.email or line.payer)
        return line.text if line.payer in line.text else f"{line.text} {line.payer}"

    def _is_duplicate(self, stored: _StoredLine, line: StatementLine) -> bool:
        """Return whether a line duplicates a stored line of the same date and amount.

        Within one layout, a bank only adds or removes words and keeps the reference.
        """
        text = self._build_comparison_text(line)
        is_same_reference = stored.reference == line.reference

        if self._is_online:
            if stored.payment_reference and line.payment_reference:
                return stored.payment_reference == line.payment_reference
            return stored.text == text and (not stored.is_same_layout or (is_same_reference and bool(line.reference)))

        if not stored.is_same_layout:
            return are_line_texts_compatible(stored.text, text)
        short, long = sorted((set(normalize(compared).split()) for compared in (stored.text, text)), key=len)
        return is_same_reference and short <= long and are_line_texts_compatible(stored.text, text)


_MAX_ACCOUNTS_SHOWN = 4
_NUMBER_END_LENGTH = 4  # the last characters of an account's number, which name it
_BATCH_SIZE = 2_000
_MAX_FUTURE = timedelta(days=366)  # banks announce debits in advance, but not this far


class AmbiguousAccountError(UserError):
    """Raised when a file's account is unknown or cannot be inferred from its lines."""


class NewAccountError(AmbiguousAccountError):
    """Raised when a file's account number or currency suggests an account that does not exist yet."""


class ImplausibleStatementError(UserError):
    """Raised when a file has a date far in the future, cents in francs, or a known order with other amounts."""


class UnansweredImportQuestionError(UserError):
    """Raised when the user must answer ``question`` before the file can be imported."""

    def __init__(self, question: StatementQuestion) -> None:
        super().__init__(QUESTIONS[question.about.split()[0]])
        self.question = question


class StatementImporter:
    """Import one bank file.

    ``account_id`` is the account chosen by the user; ``may_add_account`` allows creating a new one. The constructor
    finds the account of each section: it raises ``AmbiguousAccountError`` if the user must choose, and
    ``ImplausibleStatementError`` for a date far in the future.
    """

    def __init__(
        self, unit: WriteUnit, file: StatementFile, file_name: str, *, account_id: int | None, may_add_account: bool
    ) -> None:
        # Serialise concurrent imports, so that the later one sees these lines.
        unit.session.execute(select(Association.id).with_for_update())

        self._unit = unit
        self._file = file
        self._file_name = file_name
        self._chosen_account = None if account_id is None else unit.get(Account, account_id)

        kinds = (AccountKind.ONLINE,) if file.is_online else (AccountKind.BANK, AccountKind.SAVINGS)
        accounts = unit.session.scalars(select(Account).where(Account.kind.in_(kinds)).order_by(Account.id)).all()
        used_ids = set(unit.session.scalars(select(BankStatement.account_id)))
        self._existing_accounts = [account for account in accounts if account.id in used_ids]
        self._unused_accounts = [
            account for account in accounts if account.id not in used_ids and not account.is_closed
        ]

        self._is_addition_asked = may_add_account
        self._may_add_account = may_add_account or not self._existing_accounts
        self._new_accounts: list[Account] = []
        self._layout = unit.session.scalar(select(BankLayout).where(BankLayout.layout == file.layout))
        self._first_blocks = list(islice(file.blocks, 1))  # read ahead, to recognise the account by its lines
        self._accounts = self._resolve_accounts()

        # Like the accounts, the statements and counts are found by the index of their section.
        self._statements: dict[int, BankStatement] = {}
        self._added_counts = [0] * len(file.sections)
        self._totals_after_closing = [0] * len(file.sections)
        self._signs: set[bool] = set()  # True for money received, False for money spent
        self._has_new_refunds = False

    def import_lines(self, progress: Progress, duplicates_answer: str = "") -> tuple[StatementImportResult, ...]:
        """Insert the new lines and return one result per section of the file. Can be cancelled.

        ``duplicates_answer`` (``same`` or ``other``) decides on lines that share only their date and amount with stored
        ones; ``UnansweredImportQuestionError`` is raised if it is needed but empty. Also raises
        ``ImplausibleStatementError``.
        """
        session = self._unit.session
        sections = self._file.sections
        detectors = [DuplicateLineDetector(session, account, self._file.layout) for account in self._accounts]
        instalments = [_KnownInstalments(session, account) for account in self._accounts]

        self._insert_certain_lines(detectors, instalments, progress)
        self._pair_deferred_lines(detectors, duplicates_answer)

        for index, section in enumerate(sections):
            detector = detectors[index]
            remaining = detector.resolve_deferred(are_same=duplicates_answer == "same")
            instalments[index].identify_refunds(section)
            for refund in detector.iter_refund_lines(section):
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
        self, detectors: Sequence[DuplicateLineDetector], instalments: Sequence[_KnownInstalments], progress: Progress
    ) -> None:
        """Read the file and insert the lines that are certainly new; the detectors keep the possible duplicates."""
        sections = self._file.sections
        total = sum(section.count for section in sections)
        done = 0
        erased_payers = ErasedPayers(self._unit.session)
        for index, read_lines in chain(self._first_blocks, self._file.blocks):
            lines = list(map(instalments[index].identify, read_lines))
            if self._file.is_online:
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
                raise _build_order_conflict_error(conflict)

        if not duplicates_answer:
            pairs = [pair for detector in detectors for pair in detector.iter_possible_duplicates()]
            if pairs:
                raise UnansweredImportQuestionError(build_duplicates_question(pairs, self._accounts[0].currency))

    def _count_refund(self, index: int, refund: StatementLine) -> None:
        """Count a refund among the lines of its section, where it was counted as pending."""
        section = self._file.sections[index]
        section.count += 1
        section.total += refund.amount
        section.pending -= 1
        section.first_on = min(section.first_on or date.max, refund.booked_on)
        section.last_on = max(section.last_on or date.min, refund.booked_on)
        if not self._load_ids_by_fingerprint(index, [refund]):
            self._has_new_refunds = True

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
            statement.closing += _from_cents(self._totals_after_closing[index])
            statement.closing_on = statement.last_on

    def _insert_lines(self, index: int, lines: Sequence[StatementLine]) -> None:
        if lines:
            foreign_keys = {
                "account_id": self._accounts[index].id,
                "statement_id": self._get_or_create_statement(index).id,
            }
            rows = [line._asdict() | foreign_keys | {"amount": _from_cents(line.amount)} for line in lines]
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
            (refund.reference, date.fromisoformat(refund.iso_day), _from_cents(refund.amount))
            for refund in refunds
            if refund.amount > 0 and not parse_ticket_number(refund.text)
        )

        if self._has_new_refunds:
            recorder.note_refund_date()
        if any(self._added_counts):
            recorder.note_unknown_members()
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

    def _resolve_accounts(self) -> list[Account]:
        """Return the account of each section. Sections with the same number and currency share one."""
        sections = self._file.sections
        accounts_by_key: dict[tuple[str, str], Account] = {}
        for index, section in enumerate(sections):
            if section.last_on is not None and section.last_on > self._unit.now.date() + _MAX_FUTURE:
                message = N_("“{file}” has transactions up to {day}. Check its dates and this computer’s date.")
                raise ImplausibleStatementError(message, file=self._file_name, day=format_short_date(section.last_on))
            if (section.number, section.currency) not in accounts_by_key:
                accounts_by_key[section.number, section.currency] = self._resolve_account(index, section)
        return [accounts_by_key[section.number, section.currency] for section in sections]

    def _resolve_account(self, index: int, section: StatementSection) -> Account:
        """Find or create the account of a section. Raises ``AmbiguousAccountError`` if the user must choose."""
        candidates = [
            account
            for account in (*self._existing_accounts, *self._new_accounts)
            if self._is_currency_compatible(account, section)
        ]
        if section.number:
            for account in candidates:
                if account.number and is_same_account(account.number, section.number):
                    return account

        if self._chosen_account is not None and len({other.number for other in self._file.sections}) == 1:
            if not self._is_currency_compatible(self._chosen_account, section):
                message = N_("This statement is in {currency}, unlike “{name}”. Add an account for it.")
                raise NewAccountError(message, currency=section.currency, name=self._chosen_account.display_name)
            return self._complete_account(self._chosen_account, section)

        if self._may_add_account:
            account = self._find_unused_account(section) or self._add_account(section)
            self._new_accounts.append(self._complete_account(account, section))
            return account

        inferred = None if section.number else self._infer_account(index, candidates)
        if inferred is None:
            raise self._build_unknown_account_error(section)
        return inferred

    def _build_unknown_account_error(self, section: StatementSection) -> AmbiguousAccountError:
        names = _format_names([*self._existing_accounts, *self._unused_accounts])
        if section.number:
            return NewAccountError(
                N_("This statement is for an unknown account ({number}). Add it, or choose from: {names}."),
                number=section.number,
                names=names,
            )

        if len(self._existing_accounts) == 1:
            return AmbiguousAccountError(
                N_(
                    "This file does not follow the statements of “{name}”. A month may be missing in between. "
                    "Which account is it for?"
                ),
                name=self._existing_accounts[0].display_name,
            )
        return AmbiguousAccountError(N_("This file names no account. Choose from: {names}."), names=names)

    def _find_unused_account(self, section: StatementSection) -> Account | None:
        """Return the account without statements that a section is of: the only bank account, or the only online one.

        Raises ``AmbiguousAccountError`` if the user has named several.
        """
        free = [
            account
            for account in self._unused_accounts
            if account.kind is not AccountKind.SAVINGS
            and account not in self._new_accounts
            and self._is_currency_compatible(account, section)
            and not (self._is_addition_asked and account.name)
        ]
        if len(free) > 1:
            message = N_("This file names no account. Choose from: {names}.")
            raise AmbiguousAccountError(message, names=_format_names(free))
        return free[0] if free else None

    def _complete_account(self, account: Account, section: StatementSection) -> Account:
        """Give an account the number, currency and name that it lacks, and return it."""
        account.number = account.number or section.number
        account.currency = account.currency or section.currency or load_currency(self._unit.session).code
        if self._file.is_online and account.kind is AccountKind.ONLINE:
            account.name = account.name or "HelloAsso"
        return account

    def _is_currency_compatible(self, account: Account, section: StatementSection) -> bool:
        return section.currency in ("", account.currency or load_currency(self._unit.session).code)

    def _infer_account(self, index: int, accounts: Sequence[Account]) -> Account | None:
        """Return the single account that best fits a section without an account number, or None."""
        usual_id = self._layout.account_id if self._layout else None
        if self._file.is_online:  # each form has its own export
            candidates = [account for account in accounts if account.id == usual_id] or accounts
        else:
            candidates = self._list_best_fitting_accounts(index, accounts, usual_id)
        return candidates[0] if len(candidates) == 1 else None

    def _list_best_fitting_accounts(
        self, index: int, accounts: Sequence[Account], usual_id: int | None
    ) -> list[Account]:
        """List the accounts that a section fits best; ``usual_id`` is the one remembered for the file's layout."""
        section = self._file.sections[index]
        lines = [line for block_section, block in self._first_blocks if block_section == index for line in block]
        fits = {}
        for account in accounts:
            layout = None if account.id == usual_id else self._file.layout
            fits[account] = compute_account_fit(self._unit.session, account, section, lines, layout)

        best_fit = max(fits.values(), default=AccountFit.DOUBTED)
        if best_fit is AccountFit.DOUBTED:
            return []
        return [account for account, fit in fits.items() if fit is best_fit]

    def _add_account(self, section: StatementSection) -> Account:
        end = section.number[-_NUMBER_END_LENGTH:]
        if self._file.is_online:
            name = "HelloAsso"
        elif end:
            name = _("Account …{end}", end=end)
        else:
            name = _("Bank account")

        # If that would not tell the account from another, name it by its whole number, or else by 2, 3…
        names = set(self._unit.session.scalars(select(Account.name)))
        numbers = self._unit.session.scalars(select(Account.number)).all()
        if name in names or (end and any(number.endswith(end) for number in numbers)):
            first_suffixes = [section.number] if end else []
            others = (_("Account {number}", number=suffix) for suffix in chain(first_suffixes, count(2)))
            name = next(candidate for candidate in others if candidate not in names)

        return add_account(self._unit, AccountKind.ONLINE if self._file.is_online else AccountKind.BANK, name)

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
                    total=_from_cents(section.total),
                    opening=_from_optional_cents(section.opening),
                    closing=_from_optional_cents(section.closing),
                    closing_on=section.closing_on,
                    unread_count=section.unread_count,
                )
            )
        return self._statements[index]

    def _is_known_balance(self, index: int) -> bool:
        """Return whether another statement of the account has the same closing balance and date."""
        section = self._file.sections[index]
        query = select(BankStatement.id).where(
            BankStatement.account_id == self._accounts[index].id,
            BankStatement.closing == _from_optional_cents(section.closing),
            BankStatement.closing_on == section.closing_on,
        )
        return self._unit.session.scalar(query.limit(1)) is not None

    def _build_result(self, index: int, section: StatementSection) -> StatementImportResult:
        return StatementImportResult(
            account=self._accounts[index].display_name,
            currency=self._accounts[index].currency,
            first_on=section.first_on,
            last_on=section.last_on,
            line_count=section.count,
            added_count=self._added_counts[index],
            total=_from_cents(section.total),
            opening=_from_optional_cents(section.opening),
            closing=_from_optional_cents(section.closing),
            pending_count=section.pending,
            foreign_count=section.foreign,
            unread_count=section.unread_count,
            unread=tuple((line, cell) for line, cell in section.unread),
        )


def _format_names(accounts: Sequence[Account]) -> str:
    return format_list([account.display_name for account in accounts[:_MAX_ACCOUNTS_SHOWN]])


def give_opening_balance(unit: WriteUnit, account: Account) -> None:
    """Give an account that has no opening balance the earliest one that its statements state.

    A locked period keeps its figures: the balance then shows from the first open date.
    """
    session = unit.session
    if account.opened_on is not None or account.currency not in ("", load_currency(session).code):
        return

    statements = session.scalars(select(BankStatement).filter_by(account_id=account.id)).all()
    openings = [opening for statement in statements if (opening := find_opening_balance(statement))]
    if openings:
        open_on = load_first_unlocked_date(session)
        account.opened_on, account.opening_balance = min(openings)
        account.opening_counts_from = open_on if open_on > date.min else None


def take_back_opening_balance(unit: WriteUnit, account: Account, statement: BankStatement) -> None:
    """Remove the opening balance that a statement gave its account, unless it counts in a locked period."""
    is_open = (account.opening_counts_from or date.min) >= load_first_unlocked_date(unit.session)
    if is_open and (account.opened_on, account.opening_balance) == find_opening_balance(statement):
        account.opened_on = None
        account.opening_balance = ZERO
        account.opening_counts_from = None


def _from_cents(hundredths: int) -> Decimal:
    return Decimal(hundredths).scaleb(-2)


def _from_optional_cents(hundredths: int | None) -> Decimal | None:
    return None if hundredths is None else _from_cents(hundredths)
