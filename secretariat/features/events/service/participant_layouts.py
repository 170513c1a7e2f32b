"""Remember the user's answers about a participant list, for the next one with the same titles."""

from __future__ import annotations

from dataclasses import replace
from hashlib import sha256

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.events.commands.tickets import ImportParticipants
from secretariat.features.events.models import Event
from secretariat.features.events.rules.participant_import.participant_line import parse_companion_host
from secretariat.features.events.rules.participant_import.plan_types import ParticipantImportPlan
from secretariat.features.members.models import ImportMapping
from secretariat.formats.table_reader import compute_header_signature
from secretariat.formats.table_types import ParsedTable
from secretariat.importing.values import normalize_value


def add_saved_answers(
    session: Session, event: Event, command: ImportParticipants, table: ParsedTable
) -> ImportParticipants:
    """Return a command completed with earlier answers. Those about people hold only for the same file and event."""
    row = _find_layout(session, table)
    if row is None:
        return command

    values: dict[tuple[int, str], str] = {}
    for position, keys in row.fields["values"].items():
        texts = {normalize_value(line.cells[int(position)]) for line in table.rows}
        values |= {(int(position), text): keys[_hash(text)] for text in texts if _hash(text) in keys}

    answers = command.answers
    if command.file and row.source_digest == _hash_source(event, table):
        answers = replace(
            answers, chosen=row.fields["chosen"] | dict(answers.chosen), twice=row.fields["twice"] | dict(answers.twice)
        )
    columns = {int(position): key for position, key in row.fields["columns"].items()}
    return replace(
        command, columns=columns | dict(command.columns), values=values | dict(command.values), answers=answers
    )


def save_answers(
    unit: WriteUnit, event: Event, command: ImportParticipants, table: ParsedTable, plan: ParticipantImportPlan
) -> None:
    """Save the answers of an import, if it had any. A cell may name somebody, so only its hash is kept."""
    answers = command.answers
    if not (command.columns or command.values or answers.chosen or answers.twice):
        return

    row = _find_layout(unit.session, table) or ImportMapping(signature=_compute_signature(table), fields={"values": {}})
    values = {position: dict(keys) for position, keys in row.fields["values"].items()}
    for (position, text), key in command.values.items():
        values.setdefault(str(position), {})[_hash(text)] = key

    # The id of a pasted line holds its name. The answer « one more person » would add a companion each time.
    ids = {step.id for step in plan.steps if step.line.is_from_table and not parse_companion_host(step.name)}
    row.source_digest = _hash_source(event, table)
    row.fields = {
        "columns": {str(position): key for position, key in command.columns.items()},
        "values": values,
        "chosen": {id_: key for id_, key in answers.chosen.items() if id_ in ids},
        "twice": {id_: key for id_, key in answers.twice.items() if id_ in ids},
    }
    unit.add(row)


def _find_layout(session: Session, table: ParsedTable) -> ImportMapping | None:
    return session.scalar(select(ImportMapping).filter_by(signature=_compute_signature(table)))


def _compute_signature(table: ParsedTable) -> str:
    # Two tables without titles have nothing in common.
    layout = compute_header_signature(table.headers) if table.has_header else _hash(repr(list(table.rows)))
    return f"participants:{layout}"


def _hash_source(event: Event, table: ParsedTable) -> str:
    return _hash(f"{event.uid}{list(table.rows)!r}")


def _hash(text: str) -> str:
    return sha256(text.encode(errors="replace")).hexdigest()[:20]
