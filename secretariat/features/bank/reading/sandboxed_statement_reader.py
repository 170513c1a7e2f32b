"""Read a bank statement in the sandbox in two passes, so that a broken file is never half imported."""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import asdict
from datetime import date
from functools import partial
from itertools import islice

from secretariat.core.clock import read_system_date
from secretariat.core.i18n import N_
from secretariat.features.bank.reading import table_parser
from secretariat.features.bank.reading.column_detection import ColumnDescription, StatementColumnDetector
from secretariat.features.bank.reading.date_columns import spell_out_dates
from secretariat.features.bank.reading.line_blocks import iter_line_blocks
from secretariat.features.bank.reading.section_collector import StatementSectionCollector
from secretariat.formats.statements import camt, cfonb, ofx, qif
from secretariat.formats.statements.format_detection import detect_statement_format
from secretariat.formats.statements.sign_check import confirm_signs
from secretariat.formats.statements.statement_types import (
    AmbiguousStatementError,
    StatementEvent,
    StatementQuestion,
    StatementReader,
    StatementSection,
)
from secretariat.formats.table_reader import compute_header_signature, open_raw_rows
from secretariat.formats.table_types import ZIP_SIGNATURES, Row, UnreadableFileError
from secretariat.formats.text_decoding import USUAL_ENCODINGS, decode_text, fix_broken_accents

_SAMPLE_ROWS = 3_000
_OLE_SIGNATURE_START = b"\xd0\xcf"  # of an old Excel workbook
# Up to this size and number of lines, a repeated half is taken for identical transactions, not for a doubled file.
_MAX_REPEATED_BYTES = 1_000
_MAX_REPEATED_LINES = 3


def stream_statement(
    data: bytes,
    *,
    file_name: str,
    answers: Mapping[str, str],
    remembered: Mapping[str, Mapping[str, str]],
    today: str = "",
    whole_entries: Sequence[tuple[str, int]] = (),
) -> Iterator[dict[str, object] | tuple[int, list[tuple[object, ...]]]]:
    """Yield a statement's summary, then its lines in blocks, as plain values. Runs in the sandbox.

    Yields only a question if the user must decide. ``remembered`` holds earlier answers by layout; see
    ``open_statement`` for the rest. Raises ``UnreadableFileError`` for a file that is broken or has no line.
    """
    if is_doubled := _is_doubled(data):
        data = data[: len(data) // 2]
    try:
        day = date.fromisoformat(today) if today else read_system_date()
        reader = _build_reader(data, file_name, answers, remembered, day, whole_entries)
    except _AnswerRequiredError as pending:
        yield {"layout": pending.layout, "question": pending.question}
        return

    # The first pass only checks and sums up.
    collector = StatementSectionCollector(reader.newest_first)
    for _line in collector.iter_transactions(reader.events()):
        pass
    if not any(map(_has_content, collector.sections)):
        raise _build_empty_error(collector.sections, file_name)
    yield {
        "layout": reader.layout,
        "is_online": reader.is_online,
        "is_doubled": is_doubled,
        "sections": [asdict(section) for section in collector.sections],
    }

    is_sorted = [collector.is_sorted(index) for index in range(len(collector.sections))]
    yield from iter_line_blocks(
        StatementSectionCollector(reader.newest_first).iter_transactions(reader.events()), is_sorted
    )


def _has_content(section: StatementSection) -> bool:
    return bool(section.count or section.refunded or section.refused) or section.closing is not None


def _build_empty_error(sections: Sequence[StatementSection], file_name: str) -> UnreadableFileError:
    if not sections or any(section.unread_count or section.foreign for section in sections):
        message = N_("“{file}” contains no readable line. Download the statement again.")
    elif any(section.pending for section in sections):
        message = N_("“{file}” contains only pending transactions. Download a statement once the bank has booked them.")
    else:
        message = N_("“{file}” contains no transactions. Download the statement of another period.")
    return UnreadableFileError(message, file=file_name)


def stream_statement_columns(
    data: bytes, *, file_name: str, remembered: Mapping[str, Mapping[str, str]]
) -> Iterator[ColumnDescription]:
    """Yield the ``ColumnDescription`` of a table. Runs in the sandbox.

    Raises ``UnreadableFileError`` if the file is not a table.
    """
    if detect_statement_format(data):
        raise UnreadableFileError(N_("“{file}” is not a table: it has no columns to choose."), file=file_name)
    rows = spell_out_dates(open_raw_rows(data, file_name)(), read_system_date())
    detector = StatementColumnDetector(list(islice(rows, _SAMPLE_ROWS)))
    yield detector.describe_columns(remembered.get(compute_header_signature(detector.layout), {}))


class _AnswerRequiredError(Exception):
    """Raised when the user must answer a question before this layout can be read."""

    def __init__(self, layout: str, question: StatementQuestion) -> None:
        super().__init__(layout)
        self.layout = layout
        self.question = question


def _build_reader(
    data: bytes,
    file_name: str,
    answers: Mapping[str, str],
    remembered: Mapping[str, Mapping[str, str]],
    today: date,
    whole_entries: Sequence[tuple[str, int]],
) -> StatementReader:
    kind = detect_statement_format(data)
    encoding = answers.get("encoding")
    if kind == "camt":
        entries = {(day, amount) for day, amount in whole_entries}  # the sandbox receives lists
        return _build_structured_reader(kind, partial(camt.parse_camt, data, file_name, entries), answers)

    if kind in ("ofx", "cfonb"):
        text = _decode(data, encoding)
        is_whole = ofx.is_whole_ofx if kind == "ofx" else cfonb.is_whole_cfonb
        if not is_whole(text):
            raise UnreadableFileError(camt.TRUNCATED_MESSAGE, file=file_name)
        parse = ofx.parse_ofx if kind == "ofx" else cfonb.parse_cfonb
        return _build_structured_reader(kind, partial(parse, text), answers)

    if kind == "qif":
        rows = partial(qif.parse_qif_rows, _decode(data, encoding))
        return _build_table_reader(rows, answers, remembered, may_be_truncated=False)

    raw_rows = open_raw_rows(data, file_name, encoding)
    return _build_table_reader(
        lambda: spell_out_dates(raw_rows(), today),
        answers,
        remembered,
        may_be_truncated=not kind and _lacks_final_newline(data),
    )


def _decode(data: bytes, encoding: str | None) -> str:
    text, _encoding = decode_text(data, encoding, USUAL_ENCODINGS)
    return fix_broken_accents(text)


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
