"""Write the voter list for an e-voting tool, and build the archived copy of an imported vote file."""

from __future__ import annotations

import csv
import io
from collections.abc import Sequence
from pathlib import Path

from secretariat.core.atomic_write import write_atomically
from secretariat.core.i18n import _
from secretariat.features.evoting.rules.import_context import VoteImportContext
from secretariat.features.evoting.rules.import_preview import VoteImportPreview, may_store_original_file
from secretariat.features.evoting.rules.voter_list_export import (
    InvitedVoter,
    VotingTool,
    build_voters_table,
    format_voter_list,
)
from secretariat.formats.table_writer import escape_csv_cell, write_table


def write_voters(target: Path, tool: VotingTool, rows: Sequence[InvitedVoter]) -> int:
    """Write the voter list for an e-voting tool and return the number of lines.

    Raises an error for an unknown file extension or a failed write.
    """
    headers, lines = build_voters_table(tool, rows)
    if tool is VotingTool.TABLE:
        write_table(target, headers, lines, title=_("Electors"))
    else:
        with write_atomically(target) as partial:
            partial.write_bytes(format_voter_list(tool, rows).encode())
    return len(lines)


def build_archived_vote_file(preview: VoteImportPreview, context: VoteImportContext) -> tuple[str, bytes]:
    """Return the (name, content) to archive for a vote import: the file, or a list that protects secrecy.

    The list is in roll order, without times, and shows choices only for non-secret for-or-against votes.
    """
    file = preview.table or preview.result
    assert file is not None
    if may_store_original_file(preview, context):
        return file.name, file.content
    boxes, text = preview.boxes_to_record, io.StringIO()
    writer = csv.writer(text, delimiter=";")
    names = [escape_csv_cell(box.poll.name) for box in boxes]
    writer.writerow([_("Number"), _("Name"), _("Votes"), _("Votes cast by"), *names])
    for party_id, elector in context.electors.items():
        if caster_id := next((box.voters[party_id] for box in boxes if party_id in box.voters), None):
            cells = [
                _(box.choices[party_id].label) if party_id in box.choices else _("Took part") * (party_id in box.voters)
                for box in boxes
            ]
            writer.writerow(
                map(
                    escape_csv_cell,
                    (elector.number, elector.name, str(elector.votes), context.electors[caster_id].name, *cells),
                )
            )
    return _("voters of {name}.csv", name=Path(file.name).stem), text.getvalue().encode("utf-8-sig")
