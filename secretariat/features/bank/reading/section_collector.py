"""Sum up the events of a statement file, by account section."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from datetime import date

from secretariat.core.i18n import N_
from secretariat.formats.statements.statement_types import (
    ParsedTransaction,
    RefundedOrderPayment,
    SkippedStatementLine,
    StatementEnd,
    StatementEvent,
    StatementSection,
    StatementStart,
)
from secretariat.formats.table_types import UnreadableFileError

_MAX_REPORTED_LINES = 20
_MAX_AMOUNT = 10**12  # hundredths: no movement is larger, and a million of them still add up in a database


class StatementSectionCollector:
    """Iterate over a statement and accumulate a summary per account section."""

    def __init__(self, newest_first: bool) -> None:
        self.sections: list[StatementSection] = []
        self._newest_first = newest_first

        # These refer to the sections by index.
        self._last_days: dict[int, date] = {}
        self._with_rising_dates: set[int] = set()
        self._with_falling_dates: set[int] = set()

    def is_sorted(self, index: int) -> bool:
        """Return whether the lines of a section are in order of date, one way or the other."""
        return index not in self._with_rising_dates or index not in self._with_falling_dates

    def iter_transactions(self, events: Iterable[StatementEvent]) -> Iterator[tuple[int, ParsedTransaction]]:
        """Yield (section index, transaction); the sections are complete once iteration ends.

        Raises ``UnreadableFileError`` for an amount that is too large.
        """
        index = None
        for event in events:
            if isinstance(event, StatementStart):
                index = self._get_or_create_section(event)
                continue
            if index is None:
                index = self._get_or_create_section(StatementStart())

            section = self.sections[index]
            if isinstance(event, ParsedTransaction):
                if abs(event.amount) >= _MAX_AMOUNT:
                    message = N_("The amount of “{text}” is not valid. Download the statement again.")
                    raise UnreadableFileError(message, text=event.text)
                self._add(section, event)
                self._note_date(index, event.booked_on)
                yield index, event
            elif isinstance(event, StatementEnd):
                _apply_end(section, event)
            else:
                _add_skipped(section, event)

    def _note_date(self, index: int, day: date) -> None:
        previous = self._last_days.get(index, day)
        if day > previous:
            self._with_rising_dates.add(index)
        elif day < previous:
            self._with_falling_dates.add(index)
        self._last_days[index] = day

    def _get_or_create_section(self, start: StatementStart) -> int:
        """Return the index of the section to continue, or of a new one after a restart or a gap."""
        for index in reversed(range(len(self.sections))):
            section = self.sections[index]
            if section.number == start.number:
                is_next = start.opening is None or section.closing is None or start.opening == section.closing
                if is_next and not start.is_again:
                    return index
                break

        self.sections.append(StatementSection(number=start.number, currency=start.currency, opening=start.opening))
        return len(self.sections) - 1

    def _add(self, section: StatementSection, line: ParsedTransaction) -> None:
        if line.balance is not None:
            is_first = not section.count
            if is_first or self._newest_first:
                section.opening = line.balance - line.amount
            if is_first or not self._newest_first:
                section.closing = line.balance
                section.closing_on = line.booked_on

        if line.batch_total is not None:
            entry = (line.booked_on.isoformat(), line.batch_total)
            if entry not in section.split_entries[-1:]:
                section.split_entries.append(entry)

        section.count += 1
        section.total += line.amount
        section.first_on = min(section.first_on or line.booked_on, line.booked_on)
        section.last_on = max(section.last_on or line.booked_on, line.booked_on)


def _add_skipped(section: StatementSection, skipped: SkippedStatementLine) -> None:
    if not (skipped.refunded or skipped.refused):  # these brought no money
        is_valid = skipped.amount is not None and abs(skipped.amount) < _MAX_AMOUNT
        section.skipped.append((skipped.line_number, skipped.payer, skipped.amount if is_valid else None))

    if skipped.is_foreign:
        section.foreign += 1
    elif not skipped.cell:
        _add_pending(section, skipped)
    else:
        section.unread_count += 1
        if len(section.unread) < _MAX_REPORTED_LINES:
            section.unread.append((skipped.line_number, skipped.cell))


def _add_pending(section: StatementSection, skipped: SkippedStatementLine) -> None:
    """Count a line that brought no money, and keep it if it is an order's refunded or refused payment."""
    section.pending += 1
    if (order := skipped.refunded) is not None:
        day = order.booked_on.isoformat()
        section.refunded.append(
            RefundedOrderPayment(day, order.amount, order.email, order.reference, order.text, order.payment_reference)
        )

    if (order := skipped.refused) is not None and order.reference and 0 < order.amount < _MAX_AMOUNT:
        section.refused.append((order.booked_on.isoformat(), order.amount, order.reference, order.payment_reference))


def _apply_end(section: StatementSection, ended: StatementEnd) -> None:
    """Apply the bank's stated balances, which override those derived from the lines."""
    section.number = section.number or ended.number
    if ended.closing is not None:
        section.closing = ended.closing
        section.closing_on = ended.closing_on
    if ended.opening is not None:
        section.opening = ended.opening
    if ended.first_on and ended.last_on:
        section.first_on = min(filter(None, (section.first_on, ended.first_on)))
        section.last_on = max(filter(None, (section.last_on, ended.last_on)))
