"""The voters' file of an online tool, and what is kept of a file that came back."""

from __future__ import annotations

import csv
import io
from collections.abc import Sequence
from pathlib import Path

from secretariat.base.i18n import _
from secretariat.base.writing import replacing
from secretariat.interchange.writers import protect, write_table
from secretariat.meetings.voting.rules.online.polls import Ground
from secretariat.meetings.voting.rules.online.reading import Reading, keeps_original
from secretariat.meetings.voting.rules.online.sending import Invited, Tool, voters_table, voters_text


def write_voters(target: Path, tool: Tool, rows: Sequence[Invited]) -> int:
    """Write the voters' file of a tool; how many lines. Raises ``UnknownExtension``, ``EnvironmentFault``."""
    headers, lines = voters_table(tool, rows)
    if tool is Tool.TABLE:
        write_table(target, headers, lines, title=_("Electors"))
    else:
        with replacing(target) as partial:
            partial.write_bytes(voters_text(tool, rows).encode())
    return len(lines)


def kept_file(reading: Reading, ground: Ground) -> tuple[str, bytes]:
    """The name and the content of what is attached: the file, or else its voters in the order of the roll.

    That list has neither hours nor the order of the file, and the choices of open votes for or against only.
    """
    file = reading.table or reading.result
    assert file is not None
    if keeps_original(reading, ground):
        return file.name, file.content
    boxes, text = reading.filled, io.StringIO()
    writer = csv.writer(text, delimiter=";")
    names = [protect(box.poll.name) for box in boxes]
    writer.writerow([_("Number"), _("Name"), _("Votes"), _("Votes cast by"), *names])
    for party_id, each in ground.electors.items():
        if by := next((box.voters[party_id] for box in boxes if party_id in box.voters), None):
            said = [
                _(box.choices[party_id].label) if party_id in box.choices else _("Took part") * (party_id in box.voters)
                for box in boxes
            ]
            writer.writerow(map(protect, (each.number, each.name, str(each.votes), ground.electors[by].name, *said)))
    return _("voters of {name}.csv", name=Path(file.name).stem), text.getvalue().encode("utf-8-sig")
