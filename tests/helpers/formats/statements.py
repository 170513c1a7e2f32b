"""Parse bank statements without the sandbox process."""

from __future__ import annotations

from typing import Any, NamedTuple

from secretariat.features.bank.reading.sandboxed_statement_reader import stream_statement
from secretariat.formats.statements.statement_types import StatementLine


class StatementReading(NamedTuple):
    metadata: dict[str, Any]
    lines: list[StatementLine]


def read(text: str | bytes, **answers: str) -> StatementReading:
    """Parse a statement in this process and return its metadata and lines."""
    data = text if isinstance(text, bytes) else text.encode()
    parsed = stream_statement(data, file_name="releve.csv", answers=answers, remembered={})
    metadata = next(parsed)
    return StatementReading(metadata, [StatementLine(*line) for _position, block in parsed for line in block])
