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
    in_account = BankLine.account_id == account.id
    days = BankLine.booked_on.between(section.first_on or date.max, section.last_on or date.min)
    counted = select(BankLine.booked_on, BankLine.amount, func.count()).group_by(BankLine.booked_on, BankLine.amount)
    stored_counts = Counter(
        {(day, _to_cents(amount)): count for day, amount, count in session.execute(counted.where(in_account, days))}
    )
    shared = (stored_counts & Counter((line.booked_on, line.amount) for line in lines)).total()
    follows = _does_balance_agree(session, account, statements, section)
    if follows or shared > 1 or (shared and follows is None):
        return AccountFit.FOLLOWING if follows else AccountFit.SHARED
    is_contradictory = len(lines) == section.count and (
        any(
            section.first_on and section.last_on and section.first_on < day < section.last_on
            for day, _amount in stored_counts
        )
        or any(statement.first_on < line.booked_on < statement.last_on for statement in statements for line in lines)
    )
    is_usual = layout is None or any(statement.layout == layout for statement in statements)
    return AccountFit.USUAL if is_usual and follows is None and not is_contradictory else AccountFit.DOUBTED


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
        self._lines: dict[tuple[str, str], list[BankLine]] = {}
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
        for index, (_day, amount, _email, reference, text, payment_reference) in enumerate(section.refunded):
            if known := self._lines.get((reference, payment_reference)):
                day = known[0].booked_on.isoformat()
                section.refunded[index] = (day, amount, known[0].email, reference, text, payment_reference)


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
        fingerprint_maps = (
            statement.shared["prints"] for statement in statements if statement.layout == layout and statement.shared
        )
        self._earlier_pairs = {
            print_: int(id_) for prints in fingerprint_maps for id_, print_ in prints.items()
        }  # not asked again
        self._days: set[date] = set()
        self._lines: dict[tuple[date, int], dict[int, _StoredLine]] = {}
        self._deferred: list[StatementLine] = []
        # online orders imported in another layout
        self._orders: dict[tuple[date, str, str], set[int]] = {}
        self._paired_ids: set[int] = set()
        self._fingerprints: dict[str, int] = {}
        self.is_answered = False  # the user confirmed a duplicate, which must be saved

    def filter_new(self, lines: Sequence[StatementLine], ids_by_fingerprint: Mapping[int, int]) -> list[StatementLine]:
        """Return the lines that are certainly new, and defer the possible duplicates."""
        self._paired_ids.update(ids_by_fingerprint.values())
        unknown = [line for line in lines if line.fingerprint not in ids_by_fingerprint]
        self._load_stored_lines({line.booked_on for line in unknown} - self._days)
        self._deferred += filter(self._may_be_duplicate, unknown)
        return [line for line in unknown if not self._may_be_duplicate(line)]

    def pair_deferred(self) -> None:
        """Pair the deferred lines with stored lines by text. Call after filtering all lines."""
        for lines in self._lines.values():
            for id_ in self._paired_ids.intersection(lines):
                del lines[id_]
        for line in self._deferred:
            if (id_ := self._earlier_pairs.get(line.fingerprint, 0)) in self._get_unpaired(line):
                self._pair(id_, line)
        taken = set(self._fingerprints.values())
        left = []
        for line in (deferred for deferred in self._deferred if deferred.fingerprint not in taken):
            if id_ := next(
                (id_ for id_, stored in self._get_unpaired(line).items() if self._is_duplicate(stored, line)), 0
            ):
                self._pair(id_, line)
            else:
                left.append(line)
        self._deferred = left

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
                yield (
                    BankMovement(0, line.booked_on, Decimal(line.amount).scaleb(-2), self._build_comparison_text(line)),
                    stored.text,
                )

    def resolve_deferred(self, *, are_same: bool) -> list[StatementLine]:
        """Return the deferred lines that are new; ``are_same`` treats possible duplicates as duplicates."""
        new = []
        for line in self._deferred:
            if are_same and not self._is_online and (free := self._get_unpaired(line)):
                self._pair(next(iter(free)), line)
                self.is_answered = True
            else:
                new.append(line)
        return new

    def iter_refund_lines(self, section: StatementSection) -> Iterator[StatementLine]:
        """Yield a debit, on the day of its payment, for each stored order that the file marks as refunded."""
        for day, amount, email, reference, order_text, payment_reference in section.refunded:
            same = select(BankLine).filter_by(reference=reference, booked_on=date.fromisoformat(day))
            # The line of an erased payer has only its order's reference.
            same = same.where(BankLine.email.in_((email, "") if reference else (email,)))
            same = same.where(BankLine.statement_id.in_(self._is_same_layout))
            if payment_reference:
                same = same.where(BankLine.payment_reference.in_(("", payment_reference)))
            # A ticket is identified by its number, even if a promo code changed its amount.
            condition = BankLine.amount == Decimal(amount).scaleb(-2)
            condition = condition | (BankLine.text == order_text) if parse_ticket_number(order_text) else condition
            candidates = self._session.scalars(same.where(condition).order_by(BankLine.text != order_text, BankLine.id))
            if (paid := next((line for line in candidates.all() if line.id not in self._paired_ids), None)) is not None:
                self._paired_ids.add(paid.id)
                cents = _to_cents(-paid.amount)
                text = _("Refunded: {text}", text=paid.text)
                yield StatementLine(
                    -paid.id, paid.booked_on, cents, text, paid.payer, "", paid.email, reference, "", None
                )

    def build_shared_lines(self) -> dict[str, object] | None:
        """Return the duplicates in the format of ``BankStatement.shared``, or None if there are none."""
        id_ranges = [list(id_range) for id_range in iter_id_ranges(sorted(self._paired_ids), len(self._paired_ids))]
        return {"runs": id_ranges, "prints": self._fingerprints} if id_ranges else None

    def _load_stored_lines(self, days: set[date]) -> None:
        self._days |= days
        if covered_dates := [day for day in days if any(first <= day <= last for first, last in self._periods)]:
            earlier = BankLine.statement_id.in_(self._is_same_layout)
            query = select(BankLine).where(earlier, BankLine.booked_on.in_(covered_dates)).order_by(BankLine.id)
            for line in self._session.scalars(query):
                stored = _StoredLine(
                    self._build_comparison_text(line),
                    line.reference,
                    line.payment_reference,
                    self._is_same_layout[line.statement_id],
                )
                self._lines.setdefault((line.booked_on, int(line.amount.scaleb(2))), {})[line.id] = stored
                if self._is_online and line.reference and line.amount > 0 and not stored.is_same_layout:
                    self._orders.setdefault((line.booked_on, line.reference, stored.text), set()).add(line.id)

    def _get_order_line_ids(self, line: StatementLine) -> set[int]:
        if not self._orders or line.amount <= 0:
            return set()
        return self._orders.get((line.booked_on, line.reference, self._build_comparison_text(line)), set())

    def _may_be_duplicate(self, line: StatementLine) -> bool:
        return (line.booked_on, line.amount) in self._lines or bool(self._get_order_line_ids(line))

    def _get_unpaired(self, line: StatementLine) -> dict[int, _StoredLine]:
        return self._lines.get((line.booked_on, line.amount), {})

    def _pair(self, id_: int, line: StatementLine) -> None:
        del self._get_unpaired(line)[id_]
        self._paired_ids.add(id_)
        self._fingerprints[str(id_)] = line.fingerprint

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

    ``account_id`` is the account chosen by the user; ``may_add_account`` allows creating a new one.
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
        self._layout = unit.session.scalar(select(BankLayout).where(BankLayout.layout == file.layout))
        self._new_accounts: list[Account] = []
        self._first_blocks = list(islice(file.blocks, 1))
        accounts_by_key: dict[tuple[str, str], Account] = {}
        for index, section in enumerate(file.sections):
            if section.last_on is not None and section.last_on > unit.now.date() + _MAX_FUTURE:
                message = N_("“{file}” has transactions up to {day}. Check its dates and this computer’s date.")
                raise ImplausibleStatementError(message, file=file_name, day=format_short_date(section.last_on))
            if (section.number, section.currency) not in accounts_by_key:
                accounts_by_key[section.number, section.currency] = self._resolve_account(index, section)
        self._accounts = [accounts_by_key[section.number, section.currency] for section in file.sections]
        self._statements: dict[int, BankStatement] = {}
        self._added = [0] * len(file.sections)
        self._signs: set[bool] = set()
        self._has_new_refunds = False

    def import_lines(self, progress: Progress, duplicates_answer: str = "") -> tuple[StatementImportResult, ...]:
        """Insert the new lines and return one result per section of the file. Can be cancelled.

        ``duplicates_answer`` (``same`` or ``other``) decides on lines that share only their date and amount with stored
        ones; ``UnansweredImportQuestionError`` is raised if it is needed but empty. Also raises
        ``ImplausibleStatementError``.
        """
        sections = self._file.sections
        total = sum(section.count for section in sections)
        done = 0
        detectors = [
            DuplicateLineDetector(self._unit.session, account, self._file.layout) for account in self._accounts
        ]
        totals_after_closing = [0] * len(sections)
        instalments = [_KnownInstalments(self._unit.session, account) for account in self._accounts]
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
            totals_after_closing[index] += sum(
                line.amount for line in lines if line.booked_on > (sections[index].closing_on or date.max)
            )
            self._signs.update(line.amount > 0 for line in lines if line.amount)
            existing_ids = self._load_ids_by_fingerprint(index, lines)
            update_details(self._unit, lines, existing_ids)
            self._insert_lines(index, detectors[index].filter_new(lines, existing_ids))
        for detector in detectors:
            detector.pair_deferred()
            if conflict := detector.find_conflicting_order():
                raise _build_order_conflict_error(conflict)
        if not duplicates_answer and (
            pairs := [pair for detector in detectors for pair in detector.iter_possible_duplicates()]
        ):
            raise UnansweredImportQuestionError(build_duplicates_question(pairs, self._accounts[0].currency))
        for index, section in enumerate(sections):
            rest = detectors[index].resolve_deferred(are_same=duplicates_answer == "same")
            instalments[index].identify_refunds(section)
            for refund in detectors[index].iter_refund_lines(section):
                rest.append(refund)
                section.count = section.count + 1
                section.total = section.total + refund.amount
                section.pending -= 1
                section.first_on = min(section.first_on or date.max, refund.booked_on)
                section.last_on = max(section.last_on or date.min, refund.booked_on)
                self._has_new_refunds |= not self._load_ids_by_fingerprint(index, [refund])
            # an account listed twice in the file defers each line twice
            for start in range(0, len(rest), _BATCH_SIZE):
                existing_ids = self._load_ids_by_fingerprint(index, block := rest[start : start + _BATCH_SIZE])
                self._insert_lines(index, [line for line in block if line.fingerprint not in existing_ids])
            has_lines = section.count or section.refunded or section.refused
            if detectors[index].is_answered or not (has_lines or self._is_known_balance(index)):
                self._get_or_create_statement(index)
            if (statement := self._statements.get(index)) is not None:
                statement.shared = detectors[index].build_shared_lines()
                # add the lines dated after the stated balance
                if totals_after_closing[index] and statement.closing is not None:
                    statement.closing = statement.closing + _from_cents(totals_after_closing[index])
                    statement.closing_on = statement.last_on
        if self._file.is_online:
            store_refusals(self._unit, sections)
        for account in dict.fromkeys(self._accounts):
            give_opening_balance(self._unit, account)
        return tuple(self._build_result(index, section) for index, section in enumerate(sections))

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
            self._added[index] += len(lines)

    def record_orders(self) -> tuple[list[str], list[str]]:
        """Record the imported payments of the orders whose items are known, and return ``(changes, advice)``."""
        if not self._file.is_online:
            return [], []
        recorder = OrderRecorder(self._unit)
        recorder.record_payments_list(
            (reference, date.fromisoformat(day), _from_cents(amount))
            for section in self._file.sections
            for day, amount, _email, reference, text, _payment_reference in section.refunded
            if amount > 0 and not parse_ticket_number(text)
        )
        if self._has_new_refunds:
            recorder.note_refund_date()
        if any(self._added):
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
        saved_answers = {
            **({} if "columns" in answers else row.answers),
            **{topic: answer for topic, answer in answers.items() if topic not in PER_FILE_QUESTIONS},
        }
        if len(self._signs) > 1:  # next month's file may hold credits only
            saved_answers["signed"] = "yes"
        if (row.account_id, row.answers) != (account_id, saved_answers):
            row.account_id = account_id
            row.answers = saved_answers
            self._unit.add(row)

    def _resolve_account(self, index: int, section: StatementSection) -> Account:
        """Find or create the account of a section. Raises ``AmbiguousAccountError`` if the user must choose."""
        candidates = [
            account
            for account in (*self._existing_accounts, *self._new_accounts)
            if self._is_currency_compatible(account, section)
        ]
        if section.number:
            same = (
                account for account in candidates if account.number and is_same_account(account.number, section.number)
            )
            if (matching_account := next(same, None)) is not None:
                return matching_account
        if self._chosen_account is not None and len({other.number for other in self._file.sections}) == 1:
            if not self._is_currency_compatible(self._chosen_account, section):
                message = N_("This statement is in {currency}, unlike “{name}”. Add an account for it.")
                raise NewAccountError(message, currency=section.currency, name=self._chosen_account.display_name)
            return self._take_over(self._chosen_account, section)
        if (
            not section.number
            and not self._may_add_account
            and (matching_account := self._infer_account(index, candidates)) is not None
        ):
            return matching_account
        if not self._may_add_account:
            names = _format_names([*self._existing_accounts, *self._unused_accounts])
            if section.number:
                raise NewAccountError(
                    N_("This statement is for an unknown account ({number}). Add it, or choose from: {names}."),
                    number=section.number,
                    names=names,
                )
            if len(self._existing_accounts) == 1:
                raise AmbiguousAccountError(
                    N_(
                        "This file does not follow the statements of “{name}”. A month may be missing in between. "
                        "Which account is it for?"
                    ),
                    name=self._existing_accounts[0].display_name,
                )
            raise AmbiguousAccountError(N_("This file names no account. Choose from: {names}."), names=names)
        self._new_accounts.append(
            self._take_over(self._find_unused_account(section) or self._add_account(section), section)
        )
        return self._new_accounts[-1]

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

    def _take_over(self, account: Account, section: StatementSection) -> Account:
        account.number = account.number or section.number
        account.currency = account.currency or section.currency or load_currency(self._unit.session).code
        if self._file.is_online and account.kind is AccountKind.ONLINE:
            account.name = account.name or "HelloAsso"
        return account

    def _is_currency_compatible(self, account: Account, section: StatementSection) -> bool:
        return section.currency in ("", account.currency or load_currency(self._unit.session).code)

    def _infer_account(self, index: int, accounts: Sequence[Account]) -> Account | None:
        """Return the single account that best fits a section without an account number, or None."""
        usual = self._layout.account_id if self._layout else None
        if self._file.is_online:  # each form has its own export
            candidates = [account for account in accounts if account.id == usual] or accounts
        else:
            session = self._unit.session
            section = self._file.sections[index]
            layout = self._file.layout
            lines = [line for block_section, block in self._first_blocks if block_section == index for line in block]
            fits = [
                compute_account_fit(session, account, section, lines, None if account.id == usual else layout)
                for account in accounts
            ]
            candidates = [
                account
                for account, account_fit in zip(accounts, fits, strict=True)
                if AccountFit.DOUBTED < account_fit == max(fits)
            ]
        return candidates[0] if len(candidates) == 1 else None

    def _add_account(self, section: StatementSection) -> Account:
        end = section.number[-4:]
        if self._file.is_online:
            name = "HelloAsso"
        elif end:
            name = _("Account …{end}", end=end)
        else:
            name = _("Bank account")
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
            added_count=self._added[index],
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
    """Give an account that has no opening balance the earliest one that its statements tell.

    A locked period keeps its figures: the balance then shows from the first open date.
    """
    session = unit.session
    if account.opened_on is not None or account.currency not in ("", load_currency(session).code):
        return
    statements = session.scalars(select(BankStatement).filter_by(account_id=account.id)).all()
    if opening := min(filter(None, map(find_opening_balance, statements)), default=None):
        open_on = load_first_unlocked_date(session)
        account.opened_on, account.opening_balance = opening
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
