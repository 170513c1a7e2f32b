"""Write messages, tables, JSON and progress to the terminal."""

from __future__ import annotations

import dataclasses
import json
import sys
from collections.abc import Iterable, Sequence
from datetime import date, datetime, time
from decimal import Decimal
from fractions import Fraction
from operator import attrgetter
from pathlib import Path
from typing import TextIO

from secretariat.core.i18n import _
from secretariat.core.progress import Progress


def echo(text: str) -> None:
    """Write a line to standard output, replacing characters that the terminal cannot encode."""
    _write(sys.stdout, text)


def echo_error(text: str) -> None:
    """Write a line to standard error."""
    _write(sys.stderr, text)


def _write(stream: TextIO | None, text: str) -> None:
    if stream is None:  # a windowed Windows program has no console
        return
    try:
        stream.write(text + "\n")
    except UnicodeEncodeError:
        encoding = stream.encoding or "ascii"
        stream.write(text.encode(encoding, "replace").decode(encoding) + "\n")


def echo_json(content: object) -> None:
    """Print a value as indented JSON. Keys must be stable and in English."""
    echo(json.dumps(content, ensure_ascii=False, indent=2, default=_to_json_value))


def echo_saved(target: Path, *, as_json: bool) -> None:
    """Report that a file was written, as a message or as JSON."""
    if as_json:
        echo_json({"file": target})
    else:
        echo(_("“{name}” saved", name=target))


def echo_json_rows(rows: Iterable[object], keys: str) -> None:
    """Print rows as a JSON list of objects.

    Args:
        keys: Space-separated attribute names. ``late=is_late`` prints attribute ``is_late`` under the key ``late``.
    """
    getters = {}
    for spec in keys.split():
        key, _sign, attribute = spec.partition("=")
        getters[key] = attrgetter(attribute or key)

    echo_json([{key: get(row) for key, get in getters.items()} for row in rows])


def _to_json_value(value: object) -> object:
    if dataclasses.is_dataclass(value) and not isinstance(value, type):
        return {field.name: getattr(value, field.name) for field in dataclasses.fields(value)}
    if isinstance(value, (Decimal, Fraction, Path)):
        return str(value)
    if isinstance(value, (datetime, date, time)):
        return value.isoformat()
    if isinstance(value, (set, frozenset)):
        return sorted(value)
    return str(value)


def echo_table(headers: Sequence[str], rows: Iterable[Sequence[object]]) -> None:
    """Print a space-aligned table, with numeric columns aligned right."""
    body = [[_format_cell(value) for value in row] for row in rows]
    lines = [list(headers), *body]
    columns = range(len(headers))
    are_numeric = [bool(body) and all(_is_number(row[index]) for row in body) for index in columns]
    widths = [max(len(line[index]) for line in lines) for index in columns]

    for line in lines:
        cells = (
            cell.rjust(width) if is_numeric else cell.ljust(width)
            for cell, width, is_numeric in zip(line, widths, are_numeric, strict=True)
        )
        echo("  ".join(cells).rstrip())


def _format_cell(value: object) -> str:
    return "" if value is None else str(value)


def _is_number(text: str) -> bool:
    return bool(text) and text.lstrip("−-").replace("\u202f", "").isdigit()


class ConsoleProgress(Progress):
    """Show a progress counter on standard error, only if that stream is a terminal."""

    def __init__(self) -> None:
        super().__init__(self._show if sys.stderr is not None and sys.stderr.isatty() else None)

    def _show(self, done: int, total: int, text: str) -> None:
        end = "\n" if done >= total else ""
        sys.stderr.write(f"\r{text} {done}/{total} {end}")
        sys.stderr.flush()
