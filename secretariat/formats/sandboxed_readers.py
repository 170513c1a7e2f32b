"""Read tables of other programs in the sandbox process.

No other code may parse such a file or a bank statement, not even its first bytes.
"""

from __future__ import annotations

import hashlib
import logging
from collections.abc import Iterator
from pathlib import Path
from typing import Any, TypedDict, Unpack

from secretariat.core.errors import UserError
from secretariat.core.gc_control import pause_gc
from secretariat.core.i18n import N_
from secretariat.core.progress import Progress
from secretariat.core.sandbox import WorkerDiedError, run_in_sandbox
from secretariat.core.structs import Struct
from secretariat.formats.table_types import (
    ListFileKind,
    ParsedTable,
    StatementNotListError,
    UnreadableFileError,
    unpack_rows,
)
from secretariat.formats.vcards import VCard, vcard_from_dict

logger = logging.getLogger(__name__)


class ParsedListFile(Struct, frozen=True, kw_only=True):
    """Hold a file's table or contact cards; ``digest`` is the SHA-256 of its bytes."""

    digest: str
    table: ParsedTable | None = None
    cards: tuple[VCard, ...] = ()


class _ListOptions(TypedDict, total=False):
    """List the options of ``read_table``, and whether contact cards are accepted too."""

    encoding: str | None
    delimiter: str | None
    sheet: str | None
    has_header: bool | None
    takes_cards: bool


def open_list_file(
    source: Path | bytes, *, file_name: str = "", progress: Progress | None = None, **options: Unpack[_ListOptions]
) -> ParsedListFile:
    """Read a table or contact cards in any supported format, in the sandbox process.

    Raises ``UnreadableFileError``, or another error if reading fails or the user cancels.
    """
    from secretariat.formats.table_reader import read_import_file

    name = file_name or (source.name if isinstance(source, Path) else "")
    data = read_import_file(source, progress) if isinstance(source, Path) else source
    results = translate_sandbox_errors(
        run_in_sandbox(
            "secretariat.formats.table_reader:stream_table", data, progress=progress, file_name=name, **options
        ),
        name,
    )
    digest = hashlib.sha256(data).hexdigest()

    # Garbage collection is useless here: these millions of small objects are all alive.
    with pause_gc():
        kind, metadata = next(results)
        if kind == ListFileKind.STATEMENT:
            raise StatementNotListError(file=metadata["file"])
        if kind == ListFileKind.CARDS:
            return ParsedListFile(
                digest=digest, cards=tuple(vcard_from_dict(plain) for block in results for plain in block)
            )
        rows = [row for block in results for row in unpack_rows(*block)]

    lists = {key: tuple(value) for key, value in metadata.items() if isinstance(value, list)}
    return ParsedListFile(digest=digest, table=ParsedTable(**{**metadata, **lists, "rows": rows}))


def translate_sandbox_errors(results: Iterator[Any], name: str) -> Iterator[Any]:
    """Yield the sandbox's results, converting its failures to ``UnreadableFileError``."""
    try:
        yield from results
    except UserError as user_error:
        raise UnreadableFileError(user_error.message, **user_error.values) from None
    except WorkerDiedError as error:
        logger.warning("a list could not be read in the sandbox", exc_info=error)
        raise UnreadableFileError(
            N_("“{file}” is damaged or too large. Save it again in its original program, then try again."),
            file=name or "?",
        ) from None


def open_table(
    source: Path | bytes, *, file_name: str = "", encoding: str | None = None, progress: Progress | None = None
) -> ParsedTable:
    """Read a table file in the sandbox, rejecting contact cards. Raises like ``open_list_file``."""
    table = open_list_file(source, file_name=file_name, encoding=encoding, progress=progress).table
    assert table is not None
    return table
