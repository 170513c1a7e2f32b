"""Read a bank statement, or only its columns, in the sandbox process."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from pathlib import Path
from typing import TYPE_CHECKING, Any

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.core.progress import Progress
from secretariat.core.sandbox import run_in_sandbox
from secretariat.formats.sandboxed_readers import translate_sandbox_errors
from secretariat.formats.statements.statement_types import (
    OnlinePaymentDetails,
    RefundedOrderPayment,
    StatementFile,
    StatementLine,
    StatementQuestion,
    StatementSection,
    parse_optional_iso_date,
)

if TYPE_CHECKING:
    from secretariat.importing.proposal import ColumnProposal, PointedColumns

_STATEMENT_TIMEOUT_S = 1_200


def open_statement(
    source: Path | bytes,
    *,
    file_name: str = "",
    answers: Mapping[str, str] | None = None,
    remembered: Mapping[str, Mapping[str, str]] | None = None,
    today: date | None = None,
    whole_entries: Sequence[tuple[str, int]] = (),
    progress: Progress | None = None,
) -> StatementFile:
    """Parse a bank statement or HelloAsso payment export in the sandbox; its lines arrive lazily.

    Raises ``UnreadableFileError`` if the file cannot be read as a statement.

    Args:
        answers: The user's answers to this file's questions, by subject.
        remembered: The answers given for earlier files, by layout.
        today: Gives its year to a date that has none.
        whole_entries: Those of the sections' ``split_entries`` that must stay one line.
    """
    from secretariat.formats.table_reader import read_import_file

    data = read_import_file(source, progress) if isinstance(source, Path) else source
    name = file_name or (source.name if isinstance(source, Path) else "?")
    work = run_in_sandbox(
        "secretariat.features.bank.reading.sandboxed_statement_reader:stream_statement",
        data,
        seconds=_STATEMENT_TIMEOUT_S,
        progress=progress,
        file_name=name,
        answers=dict(answers or {}),
        remembered=dict(remembered or {}),
        today=today.isoformat() if today else "",
        whole_entries=list(whole_entries),
    )
    results = translate_sandbox_errors(work, name)

    # The first result is the summary or a question; the others are the blocks of lines.
    metadata = next(results)
    if "question" in metadata:
        subject, choices, sample = metadata["question"]
        question = StatementQuestion(subject, tuple((choice, meaning) for choice, meaning in choices), sample)
        return StatementFile(layout=metadata["layout"], question=question)

    sections = tuple(map(_decode_section, metadata.pop("sections")))
    return StatementFile(**metadata, sections=sections, blocks=map(_decode_block, results))


def propose_statement_columns(
    source: Path, remembered: Mapping[str, Mapping[str, str]], progress: Progress | None = None
) -> ColumnProposal:
    """Return the columns of a statement for review. Raises ``UnreadableFileError`` if it is not a table."""
    from secretariat.features.bank.reading.fields import STATEMENT_FIELDS
    from secretariat.formats.table_reader import read_import_file
    from secretariat.importing.fields import ColumnMatch
    from secretariat.importing.proposal import ColumnProposal

    work = run_in_sandbox(
        "secretariat.features.bank.reading.sandboxed_statement_reader:stream_statement_columns",
        read_import_file(source, progress),
        progress=progress,
        file_name=source.name,
        remembered=dict(remembered),
    )

    ((headers, rows, keys, is_sure),) = translate_sandbox_errors(work, source.name)
    return ColumnProposal(
        headers, rows, STATEMENT_FIELDS, [ColumnMatch(key, is_sure=is_sure or not key) for key in keys]
    )


def build_columns_answer(proposal: ColumnProposal, pointed: PointedColumns) -> dict[str, str]:
    """Return the answer that makes an import use the user's columns. Raises ``UnclearColumnsError``."""
    keys = proposal.point_at(pointed).require(["day"], ["amount", "debit", "credit"])
    if "amount" in keys and ("debit" in keys or "credit" in keys):
        raise UserError(N_("Choose either one column of amounts, or the columns of money spent and received."))
    return {"columns": ",".join(keys)}


def _decode_section(encoded: dict[str, Any]) -> StatementSection:
    days = {key: parse_optional_iso_date(value) for key, value in encoded.items() if key.endswith("_on")}
    refunded = [RefundedOrderPayment(*refund) for refund in encoded["refunded"]]
    values: dict[str, Any] = encoded | days | {"refunded": refunded}
    return StatementSection(**values)


def _decode_block(block: tuple[int, list[list[Any]]]) -> tuple[int, list[StatementLine]]:
    section_index, lines = block
    return section_index, list(map(_decode_line, lines))


def _decode_line(values: list[Any]) -> StatementLine:
    fingerprint, booked_on, *plain_values, value_on, details = values
    if details is not None:
        *plain_details, paid_out_on = details
        details = OnlinePaymentDetails._make((*plain_details, parse_optional_iso_date(paid_out_on)))
    days = (parse_optional_iso_date(booked_on), parse_optional_iso_date(value_on))
    return StatementLine._make((fingerprint, days[0], *plain_values, days[1], details, None))
