"""Detect lines already imported from earlier files, although banks reword them between formats or downloads."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from decimal import Decimal
from typing import NamedTuple

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.core.text_normalization import normalize
from secretariat.db.bulk_insert import iter_id_ranges
from secretariat.features.accounting.models import BankAccount, BankLine, BankStatement
from secretariat.features.bank.rules.line_text_parsing import TICKET_PATTERN, are_line_texts_compatible
from secretariat.features.bank.rules.matching_input_types import BankMovement
from secretariat.formats.statements.statement_types import StatementLine, StatementSection


class _StoredLine(NamedTuple):
    text: str
    reference: str
    is_same_layout: bool


class DuplicateLineDetector:
    """Pair incoming lines one-to-one with an account's stored lines of the same date and amount.

    A line is a duplicate if its text is compatible too; otherwise the user must decide. HelloAsso exports each form
    separately, so its lines also need the same payer and, in the same layout, the same order.
    """

    def __init__(self, session: Session, account: BankAccount, layout: str) -> None:
        self._session, self._is_online = session, account.is_online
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
        taken, left = set(self._fingerprints.values()), []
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
        for line in () if self._is_online else self._deferred:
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
        """Yield a debit, on the file's last date, for each stored order that the file marks as refunded."""
        for day, amount, email, reference, order_text in section.refunded:
            same = select(BankLine).filter_by(email=email, reference=reference, booked_on=date.fromisoformat(day))
            same = same.where(BankLine.statement_id.in_(self._is_same_layout))
            # A ticket is identified by its number, even if a promo code changed its amount.
            condition = BankLine.amount == Decimal(amount).scaleb(-2)
            condition = condition | (BankLine.text == order_text) if TICKET_PATTERN.search(order_text) else condition
            candidates = self._session.scalars(same.where(condition).order_by(BankLine.text != order_text, BankLine.id))
            if (paid := next((line for line in candidates.all() if line.id not in self._paired_ids), None)) is not None:
                self._paired_ids.add(paid.id)
                on, text = max(section.last_on or date.min, paid.booked_on), _("Refunded: {text}", text=paid.text)
                yield StatementLine(-paid.id, on, -int(paid.amount * 100), text, paid.payer, "", email, reference, None)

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
                    self._build_comparison_text(line), line.reference, self._is_same_layout[line.statement_id]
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
        text, is_same_reference = self._build_comparison_text(line), stored.reference == line.reference
        if self._is_online:
            return stored.text == text and (not stored.is_same_layout or (is_same_reference and bool(line.reference)))
        if not stored.is_same_layout:
            return are_line_texts_compatible(stored.text, text)
        short, long = sorted((set(normalize(compared).split()) for compared in (stored.text, text)), key=len)
        return is_same_reference and short <= long and are_line_texts_compatible(stored.text, text)
