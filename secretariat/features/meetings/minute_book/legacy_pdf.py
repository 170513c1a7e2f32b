"""Read, in the PDF of minutes that versions 1.0 and 1.1 finished, what they stored nowhere else.

The patterns match the French that those versions wrote. They must not follow later changes of wording.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from itertools import takewhile
from typing import Any

from secretariat.features.meetings.pdf.minutes import Attendee, AttendeeGroup
from secretariat.pdf.signature_blocks import DocumentSignatory

_PRINTED_HYPHEN = re.compile(r"(?<=\w)(-\n|[\x02\ufffe]\n?)")

_BODY_START_WORD_COUNT = 6

_GROUPS = {
    "Présents": AttendeeGroup.PRESENT,
    "À distance": AttendeeGroup.REMOTE,
    "Représentés": AttendeeGroup.REPRESENTED,
    "Présents sans droit de vote": AttendeeGroup.NON_VOTING,
    "Ont voté en ligne ou par correspondance": AttendeeGroup.ADVANCE,
    "Excusés": AttendeeGroup.EXCUSED,
    "Absents": AttendeeGroup.ABSENT,
}


def join_pages(pages: Sequence[str], association: str) -> str:
    """Join the lines of the pages of an archived PDF, without their running heads and footers."""
    footer = re.compile(rf"^{re.escape(association)} · |association loi 1901( ·| Page|$)|[0-9a-f]{{64}}")
    lines: list[str] = []
    for page in pages:
        text = [" ".join(line.split()) for line in page.splitlines()[1:] if line.strip() != "DÉMONSTRATION"]
        lines += takewhile(lambda line: not footer.search(line), text)
    return _PRINTED_HYPHEN.sub("-", "\n".join(lines))


def find_attendees(printed: str, body: str) -> tuple[Attendee, ...]:
    """Return the lists of names in the ``printed`` text of a PDF. They end it, or come just before its ``body``."""
    # Splitting gives three parts for each list: its label, its count and the text that follows.
    _before, *parts = re.split(rf"^({'|'.join(_GROUPS)}) \((\d+)\) : ", printed, flags=re.MULTILINE)
    first_words = re.findall(r"\w+", body)[:_BODY_START_WORD_COUNT]
    body_start = r"\n\W*" + r"\W+".join(first_words)

    attendees = []
    for label, count, text in zip(parts[::3], parts[1::3], parts[2::3], strict=True):
        before_body = re.split(body_start, text)[0]
        names = " ".join(before_body.split())
        # A name may hold a comma and be cut wrongly: the parts are only counted and joined again.
        attendees += [Attendee(name=name, mode=_GROUPS[label]) for name in names.split(", ", int(count) - 1)]
    return tuple(attendees)


def find_elections_in_notes(printed: str) -> tuple[str, ...]:
    """Return the elections that end the PDF of short minutes, as one paragraph; empty if there is none."""
    _before, heading, ending = printed.rpartition("\nÉlection du bureau\n")
    statement = " ".join(re.split(r"\nFait (?:à|le) ", ending)[0].split())
    return (statement,) if heading else ()


def find_signatories(printed: str, minutes: Mapping[str, Any]) -> tuple[DocumentSignatory, ...]:
    """Return the chair and the secretary of the sealed ``minutes`` row, with the title and office of their PDF."""
    text = " ".join(printed.split())
    signatories = []
    for column, role in (("chaired_by", "Président"), ("secretary", "Secrétaire")):
        name = " ".join(minutes[column].split())
        if not name:
            continue

        role_pattern = rf"{role}\S* de séance"
        # The name may follow « Mme » or « M. », and be followed by an office in brackets.
        name_pattern = rf"(?:Mme |M\. )?{re.escape(name)}(?: \((?:\(\w+\)|[^()])+\))?"
        found = re.findall(rf"({role_pattern}) .{{0,80}}?({name_pattern})", text)
        printed_role, printed_name = found[-1] if found else (f"{role} de séance", name)
        signatories.append(DocumentSignatory(role=printed_role, name=printed_name))
    return tuple(signatories)
