"""Read a file and a pasted text as the lines of a participant list, and the questions that they leave."""

from __future__ import annotations

from dataclasses import replace
from itertools import accumulate

from secretariat.core.i18n import N_
from secretariat.core.structs import Struct
from secretariat.features.events.rules.participant_import.directory_index import DirectoryIndex
from secretariat.features.events.rules.participant_import.layout import ParticipantLayout
from secretariat.features.events.rules.participant_import.participant_line import ParticipantLine
from secretariat.features.events.rules.participant_import.table_parser import (
    InvalidParticipantListError,
    ParticipantTableContext,
    parse_participant_table,
)
from secretariat.features.events.rules.participant_import.text_parser import (
    assign_content_ids,
    parse_participant_text,
    parse_pasted_cells,
)
from secretariat.formats.table_types import ParsedTable
from secretariat.importing.values import ValueQuestion

MAX_PARTICIPANT_LINES = 20_000


class ParticipantList(Struct, frozen=True):
    """The lines of a list, and its unknown values, answered or not."""

    lines: list[ParticipantLine]
    questions: list[ValueQuestion]


def choose_table(file_table: ParsedTable | None, text: str) -> ParsedTable | None:
    """Return the one table of an import: that of its file, or else its pasted cells.

    Raises ``InvalidParticipantListError`` if there are both, or more than ``MAX_PARTICIPANT_LINES`` rows.
    """
    cells = parse_pasted_cells(text)
    if file_table and cells:
        raise InvalidParticipantListError(N_("The pasted cells have their own titles. Import them after this file."))

    table = file_table or cells
    if table and len(table.rows) > MAX_PARTICIPANT_LINES:
        raise InvalidParticipantListError(
            N_("This list has more than {count} lines. Check that it is for a single event."),
            count=MAX_PARTICIPANT_LINES,
        )
    return table


def read_participants(
    layout: ParticipantLayout | None, text: str, context: ParticipantTableContext, directory: DirectoryIndex
) -> ParticipantList:
    """Read the table of an import, then its text unless that is the table."""
    if layout is None:
        return ParticipantList(parse_participant_text(text, directory), [])

    lines, questions = parse_participant_table(layout, context)
    if parse_pasted_cells(text) is None:
        return ParticipantList(lines + parse_participant_text(text, directory), questions)

    # Give each pasted line the span of characters that it covers in the text.
    line_starts = [0, *accumulate(len(line) + 1 for line in text.split("\n"))]
    located = [replace(line, span=(line_starts[line.number - 1], line_starts[line.number] - 1)) for line in lines]
    return ParticipantList(assign_content_ids(located), questions)
