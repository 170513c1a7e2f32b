"""The door for lists of other programs: each is read in a process apart and comes in as plain texts.

Nothing else in the program reads such a file, not even its first bytes.
"""

from __future__ import annotations

import hashlib
import logging
from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from secretariat.base.apart import Perished, ask
from secretariat.base.collector import collector_paused
from secretariat.base.errors import Refusal
from secretariat.base.i18n import N_
from secretariat.base.progress import Progress
from secretariat.interchange.long_lists import LONG, long_table, rows_of
from secretariat.interchange.shapes import Asked, Row, Table, UnreadableFile, VoteFile
from secretariat.interchange.statements.shapes import Question, Section, StatementFile, StatementLine, plain_day
from secretariat.interchange.vcards import VCard, card_of

_LONG_S = 1_200
_log = logging.getLogger(__name__)


@dataclass(frozen=True, slots=True, kw_only=True)
class ForeignFile:
    """What a file holds: a table, or contact cards; ``digest`` names its bytes."""

    digest: str
    table: Table | None = None
    cards: tuple[VCard, ...] = ()


def open_file(
    source: Path | bytes, *, file_name: str = "", progress: Progress | None = None, **how: Any
) -> ForeignFile:
    """Read a list in any known format; ``how`` is that of :func:`~.tables.read_table`, or ``takes_cards``.

    Raises ``UnreadableFile``, ``EnvironmentFault`` and, when the user stops it, ``Cancelled``.
    """
    from secretariat.interchange.tables import FILE_LIMIT, read_bytes

    name = file_name or (source.name if isinstance(source, Path) else "")
    if isinstance(source, Path) and LONG < (size := _size(source)) <= FILE_LIMIT:
        found = long_table(source, size, progress, file_name=name, **how)
        if found is not None:
            return ForeignFile(digest=found[0], table=found[1])
    data = read_bytes(source, progress) if isinstance(source, Path) else source
    answer = _told(ask("secretariat.interchange.tables:parts", data, progress=progress, file_name=name, **how), name)
    digest = hashlib.sha256(data).hexdigest()
    # Millions of small objects, none of them garbage.
    with collector_paused():
        kind, about = next(answer)
        if kind == "cards":
            return ForeignFile(digest=digest, cards=tuple(card_of(plain) for block in answer for plain in block))
        rows = rows_of(answer)
    lists = {key: tuple(value) for key, value in about.items() if isinstance(value, list)}
    return ForeignFile(digest=digest, table=Table(**{**about, **lists, "rows": rows}))


def open_statement(
    source: Path | bytes,
    *,
    file_name: str = "",
    answers: Mapping[str, str] | None = None,
    remembered: Mapping[str, Mapping[str, str]] | None = None,
    progress: Progress | None = None,
) -> StatementFile:
    """Read a bank statement, or payments of HelloAsso, to its end; its lines come when they are asked for.

    ``answers`` are those to the questions of this file, by what they are about; ``remembered`` those of other files, by
    layout. Raises ``UnreadableFile``, ``EnvironmentFault`` and, when the user stops it, ``Cancelled``.
    """
    from secretariat.interchange.tables import read_bytes

    data = read_bytes(source, progress) if isinstance(source, Path) else source
    name = file_name or (source.name if isinstance(source, Path) else "?")
    work = ask(
        "secretariat.interchange.statements.reading:parts",
        data,
        seconds=_LONG_S,
        progress=progress,
        file_name=name,
        answers=dict(answers or {}),
        remembered=dict(remembered or {}),
    )
    answer = _told(work, name)
    about = next(answer)
    if "question" in about:
        subject, choices, shown = about["question"]
        question = Question(subject, tuple((choice, meaning) for choice, meaning in choices), shown)
        return StatementFile(layout=about["layout"], question=question)
    sections = tuple(map(_section, about.pop("sections")))
    return StatementFile(**about, sections=sections, blocks=map(_block, answer))


def open_votes(source: Path | bytes, *, file_name: str = "", progress: Progress | None = None) -> VoteFile:
    """Read what a voting tool wrote. Raises as :func:`open_file`."""
    from secretariat.interchange.tables import read_bytes

    data = read_bytes(source, progress) if isinstance(source, Path) else source
    name = file_name or (source.name if isinstance(source, Path) else "votes.csv")
    answer = _told(ask("secretariat.interchange.votes:parts", data, progress=progress, file_name=name), name)
    about = next(answer)
    questions = tuple(Asked(*each) for each in about.pop("questions", ()))
    rows = tuple(Row(line, tuple(cells)) for block in answer for line, cells in block)
    return VoteFile(name=name, content=data, questions=questions, rows=rows, **about)


def _section(told: dict[str, Any]) -> Section:
    days = {key: plain_day(value) for key, value in told.items() if key.endswith("_on")}
    values: dict[str, Any] = told | days
    return Section(**values)


def _block(part: Any) -> tuple[int, list[StatementLine]]:
    at, lines = part
    return at, [StatementLine._make((each[0], plain_day(each[1]), *each[2:-1], plain_day(each[-1]))) for each in lines]


def _told(answer: Iterator[Any], name: str) -> Iterator[Any]:
    """The parts of an answer; what ends it early becomes a sentence on the file."""
    try:
        yield from answer
    except Refusal as refusal:
        raise UnreadableFile(refusal.message, **refusal.values) from None
    except Perished as error:
        _log.warning("a list could not be read apart: %s", error)
        raise UnreadableFile(
            N_(
                "“{file}” is damaged, or much too large: open it in the program that made it, save it again, then "
                "try once more."
            ),
            file=name or "?",
        ) from None


def _size(file: Path) -> int:
    with suppress(OSError):
        return file.stat().st_size
    return 0


def open_table(source: Path | bytes, *, file_name: str = "", progress: Progress | None = None) -> Table:
    """Read a table; contact cards are refused. Raises as :func:`open_file`."""
    table = open_file(source, file_name=file_name, progress=progress).table
    assert table is not None
    return table
