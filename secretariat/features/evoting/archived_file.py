"""Choose what is archived of an imported vote file, so that no secret choice is stored."""

from __future__ import annotations

import csv
import io
from pathlib import Path

from secretariat.core.i18n import _
from secretariat.features.evoting.rules.ballot_boxes import BallotBox
from secretariat.features.evoting.rules.import_analysis import may_store_original_file
from secretariat.features.evoting.rules.import_context import VoteImportContext
from secretariat.features.evoting.rules.import_preview import VoteImportPreview
from secretariat.formats.table_writer import escape_csv_cell


def build_archived_vote_file(preview: VoteImportPreview, context: VoteImportContext) -> tuple[str, bytes]:
    """Return the (name, content) to archive for a vote import: the file, or a list that protects secrecy.

    The list is in roll order, without times, and shows choices only for non-secret for-or-against votes.
    """
    file = preview.table or preview.result
    assert file is not None
    if may_store_original_file(preview, context):
        return file.name, file.content

    boxes = preview.boxes_to_record
    text = io.StringIO()
    writer = csv.writer(text, delimiter=";")
    names = [escape_csv_cell(box.poll.name) for box in boxes]
    writer.writerow([_("Number"), _("Name"), _("Votes"), _("Votes cast by"), *names])

    for party_id, elector in context.electors.items():
        caster_id = next((box.voters[party_id] for box in boxes if party_id in box.voters), None)
        if caster_id is not None:
            cells = [elector.number, elector.name, str(elector.votes), context.electors[caster_id].name]
            cells += [_format_archived_vote(box, party_id) for box in boxes]
            writer.writerow([escape_csv_cell(cell) for cell in cells])

    return _("voters of {name}.csv", name=Path(file.name).stem), text.getvalue().encode("utf-8-sig")


def _format_archived_vote(box: BallotBox, party_id: int) -> str:
    if party_id in box.choices:
        return _(box.choices[party_id].label)
    return _("Took part") if party_id in box.voters else ""
