"""Recognise the lines of a bank file that an account already has."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from datetime import date
from itertools import accumulate
from typing import NamedTuple

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_short_date
from secretariat.core.text_normalization import normalize
from secretariat.db.bulk_insert import iter_id_ranges
from secretariat.features.bank.import_errors import (
    ImplausibleStatementError,
)
from secretariat.features.bank.rules.cents import from_cents, to_cents
from secretariat.features.bank.rules.line_text_parsing import are_line_texts_compatible
from secretariat.features.bank.rules.matching_types import BankMovement
from secretariat.features.ledger.bank_models import BankLine, BankStatement
from secretariat.features.ledger.models import Account
from secretariat.features.ledger.rules.kinds import AccountKind
from secretariat.formats.statements.order_texts import parse_ticket_number
from secretariat.formats.statements.statement_types import (
    RefundedOrderPayment,
    StatementLine,
    StatementSection,
)

_UNSAVED_LINE_ID = 0  # of an incoming line that a question shows


class _StoredLine(NamedTuple):
    text: str
    reference: str
    payment_reference: str
    is_same_layout: bool


class KnownInstalments:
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
            fingerprints = [stored.fingerprint for stored in known if to_cents(stored.amount) == line.amount]
            if not fingerprints:
                raise build_order_conflict_error(line)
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


def build_order_conflict_error(line: StatementLine) -> ImplausibleStatementError:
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
        self._other_layout_lines: dict[date, list[tuple[int, int]]] = {}  # (id, cents), in the order of their files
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
            earlier_id = self._earlier_ids_by_fingerprint.get(line.fingerprint)
            if earlier_id is not None and earlier_id in self._get_unpaired(line):
                self._pair(earlier_id, line)

        paired_fingerprints = set(self._fingerprints.values())
        undecided = []
        for line in self._deferred:
            if line.fingerprint in paired_fingerprints:
                continue
            if duplicate_id := self._find_duplicate_id(line):
                self._pair(duplicate_id, line)
            elif grouped := self._find_grouped_lines(line):
                for line_id, cents in grouped:
                    del self._lines[line.booked_on, cents][line_id]
                    self._paired_ids.add(line_id)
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
                text = self._build_comparison_text(line)
                movement = BankMovement(_UNSAVED_LINE_ID, line.booked_on, from_cents(line.amount), text)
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

    def iter_refund_lines(
        self, section: StatementSection, date_refund: Callable[[BankLine], date]
    ) -> Iterator[StatementLine]:
        """Yield a debit for each stored order that the file marks as refunded. ``date_refund`` dates the new ones."""
        for refund in section.refunded:
            paid = self._find_refunded_line(refund)
            if paid is None:
                continue

            self._paired_ids.add(paid.id)
            # The fingerprints of a file's lines are positive, so this one is free, and the same at each import.
            fingerprint = -paid.id
            stored = select(BankLine.booked_on).filter_by(account_id=paid.account_id, fingerprint=fingerprint)
            yield StatementLine(
                fingerprint=fingerprint,
                booked_on=self._session.scalar(stored) or date_refund(paid),
                amount=to_cents(-paid.amount),
                text=_("Refunded: {text}", text=paid.text),
                payer=paid.payer,
                iban="",
                email=paid.email,
                reference=refund.reference,
                payment_reference="",
                value_on=None,
                refunded_line_id=paid.id,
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
        is_same_payment = BankLine.amount == from_cents(refund.amount)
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
            self._lines.setdefault((line.booked_on, to_cents(line.amount)), {})[line.id] = stored
            if not stored.is_same_layout:
                self._other_layout_lines.setdefault(line.booked_on, []).append((line.id, to_cents(line.amount)))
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
        is_stored = (line.booked_on, line.amount) in self._lines
        return is_stored or bool(self._get_order_line_ids(line) or self._find_grouped_lines(line))

    def _find_grouped_lines(self, line: StatementLine) -> list[tuple[int, int]]:
        """Return the (id, cents) of the unpaired lines into which another format split a grouped entry, if it did."""
        if self._is_online or self._get_unpaired(line):
            return []

        of_day = self._other_layout_lines.get(line.booked_on, ())
        unpaired = [(line_id, cents) for line_id, cents in of_day if line_id in self._lines[line.booked_on, cents]]
        starts = {0: 0}  # by running total, the rank of the line that follows
        for end, total in enumerate(accumulate(cents for _line_id, cents in unpaired), start=1):
            run = unpaired[starts.get(total - line.amount, end) : end]
            if len(run) > 1 and all(cents * line.amount > 0 for _line_id, cents in run):
                return run
            starts[total] = end
        return []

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
