"""Read a bank statement in the sandbox in two passes, so that a broken file is never half imported."""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import asdict
from datetime import date
from functools import partial
from hashlib import blake2b
from itertools import islice
from re import compile as pattern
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
_NON_ALPHANUMERIC = pattern(r"[^a-z0-9]+")


def stream_statement(
    data: bytes, *, file_name: str, answers: Mapping[str, str], remembered: Mapping[str, Mapping[str, str]]
) -> Iterator[Any]:
    """Yield a statement's summary, then its lines in blocks, as plain values. Runs in the sandbox.

    Yields only a question if the user must decide. ``remembered`` holds earlier answers by layout.
    """
    if is_doubled := _is_doubled(data):
        data = data[: len(data) // 2]
    try:
        reader = _build_reader(data, file_name, answers, remembered)
    except _AnswerRequiredError as pending:
        yield {"layout": pending.layout, "question": pending.question}
        return
    collector = _SectionCollector(reader.newest_first)
    for _line in collector.iter_transactions(reader.events()):
        pass
    if not any(
        section.count or section.refunded or section.refused or section.closing is not None
        for section in collector.sections
    ):
        raise UnreadableFileError(
            N_("“{file}” contains no readable line. Download the statement again."), file=file_name
        )
    yield {
        "layout": reader.layout,
        "is_online": reader.is_online,
        "is_doubled": is_doubled,
        "sections": [asdict(section) for section in collector.sections],
    }
    is_sorted = [not {1, -1} <= turns for turns in collector.date_directions]
    yield from _iter_blocks(_SectionCollector(reader.newest_first).iter_transactions(reader.events()), is_sorted)


def stream_statement_columns(
    data: bytes, *, file_name: str, remembered: Mapping[str, Mapping[str, str]]
) -> Iterator[Any]:
    """Yield (headers, sample rows, field keys, whether they are sure) for a table. Runs in the sandbox."""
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
        text = fix_mojibake(decode_text(data)[0])
        is_whole = ofx.is_whole_ofx if kind == "ofx" else cfonb.is_whole_cfonb
        if not is_whole(text):
            raise UnreadableFileError(camt.TRUNCATED_MESSAGE, file=file_name)
        parse = ofx.parse_ofx if kind == "ofx" else cfonb.parse_cfonb
        return _build_structured_reader(kind, partial(parse, text), answers)
    rows: Callable[[], Iterable[Row]]
    if kind == "qif":
        rows = partial(qif.parse_qif_rows, fix_mojibake(decode_text(data)[0]))
    else:
        rows = open_raw_rows(data, file_name)
    lacks_final_newline = (
        not kind and not data.startswith((*ZIP_SIGNATURES, b"\xd0\xcf")) and data.rstrip(b"\0")[-1:] not in b"\r\n>"
    )
    detector = StatementColumnDetector(
        list(islice(rows(), _SAMPLE_ROWS)), next(iter(deque(rows(), 1)), None) if lacks_final_newline else None
    )
    layout = compute_header_signature(detector.layout)
    try:
        # Earlier answers were about other columns.
        columns = detector.detect_columns(
            answers if "columns" in answers else {**remembered.get(layout, {}), **answers}
        )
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
    # two identical lines are two real transactions
    is_long = half > 1_000 or data.count(b"\n", 0, half) > 3
    return is_long and len(data) % 2 == 0 and data[:half] == data[half:]


class _SectionCollector:
    """Iterate over a statement and accumulate a summary per account section."""

    def __init__(self, newest_first: bool) -> None:
        self.sections: list[StatementSection] = []
        self.date_directions: list[set[int]] = []
        """Per section, the directions seen between consecutive dates: 1, 0 or -1."""
        self._newest_first = newest_first
        self._days: dict[int, date] = {}

    def iter_transactions(self, events: Iterable[StatementEvent]) -> Iterator[tuple[int, ParsedTransaction]]:
        """Yield (section index, transaction); the sections are complete once iteration ends."""
        index = -1
        for event in events:
            if isinstance(event, StatementStart):
                index = self._find_or_add_section(event)
                continue
            if index < 0:
                index = self._find_or_add_section(StatementStart())
            section = self.sections[index]
            if isinstance(event, ParsedTransaction):
                if abs(event.amount) >= _MAX_AMOUNT:
                    message = N_("The amount of “{text}” is not valid. Download the statement again.")
                    raise UnreadableFileError(message, text=event.text)
                self._add(section, event)
                before = self._days.get(index, event.booked_on)
                self.date_directions[index].add((event.booked_on > before) - (event.booked_on < before))
                self._days[index] = event.booked_on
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

    def _find_or_add_section(self, begun: StatementStart) -> int:
        """Return the index of the section to continue, or of a new one after a restart or a gap."""
        for index in reversed(range(len(self.sections))):
            section = self.sections[index]
            if section.number == begun.number:
                is_next = begun.opening is None or section.closing is None or begun.opening == section.closing
                if is_next and not begun.is_again:
                    return index
                break
        self.sections.append(StatementSection(number=begun.number, currency=begun.currency, opening=begun.opening))
        self.date_directions.append(set())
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
    last = 0
    for index, line in lines:
        if block and (index != last or len(block) == _BLOCK_SIZE):
            yield last, block
            block = []
        last = index
        # Never translated: the matching rules read the type back from the stored text.
        stored = line._replace(text=f"{line.text} (type : {line.campaign_type})") if line.campaign_type else line
        block.append((fingerprinters[index].compute_fingerprint(line), *stored[:-4]))
    if block:
        yield last, block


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
        digest = int.from_bytes(blake2b(f"{identity}|{count}".encode(), digest_size=5).digest(), "big")
        # The date comes first so that inserts follow the index order and do not rewrite it.
        return line.booked_on.toordinal() << 40 | digest
