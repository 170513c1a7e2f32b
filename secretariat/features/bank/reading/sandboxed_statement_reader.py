"""Read a bank statement in the sandbox in two passes, so that a broken file is never half imported."""

from __future__ import annotations

import re
from collections import deque
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import asdict
from datetime import date
from functools import partial
from hashlib import blake2b
from itertools import islice
from typing import Any

from secretariat.core.i18n import N_
from secretariat.features.bank.reading import table_parser
from secretariat.features.bank.reading.column_detection import StatementColumnDetector
from secretariat.formats.encoding_detection import decode_text, fix_mojibake
from secretariat.formats.statements import camt, cfonb, ofx, qif
from secretariat.formats.statements.format_detection import detect_statement_format
from secretariat.formats.statements.sign_check import confirm_signs
from secretariat.formats.statements.statement_types import (
    AmbiguousStatementError,
    ParsedTransaction,
    RefundedOrderPayment,
    SkippedStatementLine,
    StatementEnd,
    StatementEvent,
    StatementReader,
    StatementSection,
    StatementStart,
)
from secretariat.formats.table_reader import compute_header_signature, open_raw_rows
from secretariat.formats.table_types import ZIP_SIGNATURES, Row, UnreadableFileError

_BLOCK_SIZE = 2_000
_SAMPLE_ROWS = 3_000
_MAX_REPORTED_LINES = 20
_MAX_AMOUNT = 10**12  # hundredths: no movement is larger, and a million of them still add up in a database
# Removed before fingerprinting, so that a text still matches after losing its accents.
_NON_ALPHANUMERIC = re.compile(r"[^a-z0-9]+")
_DIGEST_BYTES = 5
_OLE_SIGNATURE_START = b"\xd0\xcf"  # of an old Excel workbook
# Up to this size and number of lines, a repeated half is taken for identical transactions, not for a doubled file.
_MAX_REPEATED_BYTES = 1_000
_MAX_REPEATED_LINES = 3


def stream_statement(
    data: bytes, *, file_name: str, answers: Mapping[str, str], remembered: Mapping[str, Mapping[str, str]]
) -> Iterator[Any]:
    """Yield a statement's summary, then its lines in blocks, as plain values. Runs in the sandbox.

    Yields only a question if the user must decide. ``remembered`` holds earlier answers by layout. Raises
    ``UnreadableFileError`` for a file that is broken or has no line.
    """
    if is_doubled := _is_doubled(data):
        data = data[: len(data) // 2]
    try:
        reader = _build_reader(data, file_name, answers, remembered)
    except _AnswerRequiredError as pending:
        yield {"layout": pending.layout, "question": pending.question}
        return

    # The first pass only checks and sums up.
    collector = _SectionCollector(reader.newest_first)
    for _line in collector.iter_transactions(reader.events()):
        pass
    if not any(map(_has_content, collector.sections)):
        raise UnreadableFileError(
            N_("“{file}” contains no readable line. Download the statement again."), file=file_name
        )
    yield {
        "layout": reader.layout,
        "is_online": reader.is_online,
        "is_doubled": is_doubled,
        "sections": [asdict(section) for section in collector.sections],
    }

    is_sorted = [collector.is_sorted(index) for index in range(len(collector.sections))]
    yield from _iter_blocks(_SectionCollector(reader.newest_first).iter_transactions(reader.events()), is_sorted)


def _has_content(section: StatementSection) -> bool:
    return bool(section.count or section.refunded or section.refused) or section.closing is not None


def stream_statement_columns(
    data: bytes, *, file_name: str, remembered: Mapping[str, Mapping[str, str]]
) -> Iterator[Any]:
    """Yield the ``ColumnDescription`` of a table. Runs in the sandbox.

    Raises ``UnreadableFileError`` if the file is not a table.
    """
    if detect_statement_format(data):
        raise UnreadableFileError(N_("“{file}” is not a table: it has no columns to choose."), file=file_name)
    detector = StatementColumnDetector(list(islice(open_raw_rows(data, file_name)(), _SAMPLE_ROWS)))
    yield detector.describe_columns(remembered.get(compute_header_signature(detector.layout), {}))


class _AnswerRequiredError(Exception):
    """Raised when the user must answer a question before this layout can be read."""

    def __init__(self, layout: str, question: Any) -> None:
        super().__init__(layout)
        self.layout = layout
        self.question = question


def _build_reader(
    data: bytes, file_name: str, answers: Mapping[str, str], remembered: Mapping[str, Mapping[str, str]]
) -> StatementReader:
    kind = detect_statement_format(data)
    if kind == "camt":
        return _build_structured_reader(kind, partial(camt.parse_camt, data, file_name), answers)

    if kind in ("ofx", "cfonb"):
        text = _decode(data)
        is_whole = ofx.is_whole_ofx if kind == "ofx" else cfonb.is_whole_cfonb
        if not is_whole(text):
            raise UnreadableFileError(camt.TRUNCATED_MESSAGE, file=file_name)
        parse = ofx.parse_ofx if kind == "ofx" else cfonb.parse_cfonb
        return _build_structured_reader(kind, partial(parse, text), answers)

    if kind == "qif":
        rows = partial(qif.parse_qif_rows, _decode(data))
        return _build_table_reader(rows, answers, remembered, may_be_truncated=False)
    return _build_table_reader(
        open_raw_rows(data, file_name), answers, remembered, may_be_truncated=not kind and _lacks_final_newline(data)
    )


def _decode(data: bytes) -> str:
    text, _encoding = decode_text(data)
    return fix_mojibake(text)


def _lacks_final_newline(data: bytes) -> bool:
    """Return whether a text file ends in the middle of a line. A workbook never does, nor a text that closes a tag."""
    if data.startswith((*ZIP_SIGNATURES, _OLE_SIGNATURE_START)):
        return False
    return data.rstrip(b"\0")[-1:] not in b"\r\n>"


def _build_table_reader(
    rows: Callable[[], Iterable[Row]],
    answers: Mapping[str, str],
    remembered: Mapping[str, Mapping[str, str]],
    *,
    may_be_truncated: bool,
) -> StatementReader:
    sample = list(islice(rows(), _SAMPLE_ROWS))
    last_row = None
    if may_be_truncated:
        last_row = next(iter(deque(rows(), maxlen=1)), None)
    detector = StatementColumnDetector(sample, last_row)
    layout = compute_header_signature(detector.layout)

    # Once the user has chosen the columns, the earlier answers are about other ones.
    if "columns" not in answers:
        answers = {**remembered.get(layout, {}), **answers}
    try:
        columns = detector.detect_columns(answers)
    except AmbiguousStatementError as unclear:
        raise _AnswerRequiredError(layout, unclear.question) from None

    return StatementReader(
        layout=layout,
        events=lambda: table_parser.parse_statement_rows(rows(), columns),
        is_online=columns.is_online,
        newest_first=columns.newest_first,
    )


def _build_structured_reader(
    kind: str, events: Callable[[], Iterator[StatementEvent]], answers: Mapping[str, str]
) -> StatementReader:
    try:
        return StatementReader(layout=kind, events=confirm_signs(events, answers))
    except AmbiguousStatementError as unclear:
        raise _AnswerRequiredError(kind, unclear.question) from None


def _is_doubled(data: bytes) -> bool:
    """Return whether the file consists of the same content twice."""
    half = len(data) // 2
    is_long = half > _MAX_REPEATED_BYTES or data.count(b"\n", 0, half) > _MAX_REPEATED_LINES
    return is_long and len(data) % 2 == 0 and data[:half] == data[half:]


class _SectionCollector:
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
                index = self._find_or_add_section(event)
                continue
            if index is None:
                index = self._find_or_add_section(StatementStart())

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
            elif event.is_foreign:
                section.foreign += 1
            elif not event.cell:
                _add_pending(section, event)
            else:
                section.unread_count += 1
                if len(section.unread) < _MAX_REPORTED_LINES:
                    section.unread.append((event.line_number, event.cell))

    def _note_date(self, index: int, day: date) -> None:
        previous = self._last_days.get(index, day)
        if day > previous:
            self._with_rising_dates.add(index)
        elif day < previous:
            self._with_falling_dates.add(index)
        self._last_days[index] = day

    def _find_or_add_section(self, start: StatementStart) -> int:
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

        section.count += 1
        section.total += line.amount
        section.first_on = min(section.first_on or line.booked_on, line.booked_on)
        section.last_on = max(section.last_on or line.booked_on, line.booked_on)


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


def _iter_blocks(lines: Iterable[tuple[int, ParsedTransaction]], is_sorted: Sequence[bool]) -> Iterator[Any]:
    """Yield (section index, block of lines with their fingerprints)."""
    fingerprinters = [_Fingerprinter(is_section_sorted) for is_section_sorted in is_sorted]
    block: list[Any] = []
    block_index = 0
    for index, line in lines:
        if block and (index != block_index or len(block) == _BLOCK_SIZE):
            yield block_index, block
            block = []
        block_index = index

        # Never translated: the matching rules read the type back from the stored text.
        text = f"{line.text} (type : {line.campaign_type})" if line.campaign_type else line.text
        # The fields of ``StatementLine``, in order.
        block.append(
            (
                fingerprinters[index].compute_fingerprint(line),
                line.booked_on,
                line.amount,
                text,
                line.payer,
                line.iban,
                line.email,
                line.reference,
                line.payment_reference,
                line.value_on,
                line.details,
            )
        )

    if block:
        yield block_index, block


class _Fingerprinter:
    """Fingerprint the lines of a section, distinguishing identical lines by their occurrence."""

    def __init__(self, is_sorted: bool) -> None:
        self._is_sorted = is_sorted
        self._day: date | None = None
        self._counts: dict[int, int] = {}

    def compute_fingerprint(self, line: ParsedTransaction) -> int:
        """Return a number that identifies a bank line in any export, whatever its period or encoding."""
        if self._is_sorted and line.booked_on != self._day:  # lines of other dates cannot be identical
            self._day = line.booked_on
            self._counts.clear()

        normalized = _NON_ALPHANUMERIC.sub("", f"{line.text}{line.payer}{line.reference}".lower())
        identity = f"{line.booked_on}|{line.amount if line.tariff is None else line.tariff}|{normalized}"
        key = hash(identity)
        self._counts[key] = count = self._counts.get(key, 0) + 1
        digest = int.from_bytes(blake2b(f"{identity}|{count}".encode(), digest_size=_DIGEST_BYTES).digest(), "big")

        # The date comes first so that inserts follow the index order and do not rewrite it.
        return line.booked_on.toordinal() << (8 * _DIGEST_BYTES) | digest
