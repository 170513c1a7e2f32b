"""Read what a version of finished minutes stores under its fingerprint (decision 050).

Every key of the content is a file format. None is taken from the name of a table or of a column.
"""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

CONTENT_FORMAT = 3
_FORMAT_OF_1_2_0 = 2


@dataclass(frozen=True, slots=True, kw_only=True)
class VersionContent:
    """The content of one version of minutes, as plain values.

    Attributes:
        record: What verification compares with the tables, as ``load_record_to_seal`` gave it. A version finished by
            1.2.0 has only some of its fields, and no results.
        identity: The association's name and address, as the fields of ``AssociationIdentity``.
        printed: The text that extracts and Word copies quote, from ``QuotableMinutes.to_json``.
        draft: The text, chair and secretary from which a correction of formal minutes starts; None for short ones.
        notes: What short minutes hold besides their text, from ``build_notes_to_seal``; None for formal ones.
    """

    record: Mapping[str, Any]
    identity: Mapping[str, Any]
    printed: Mapping[str, Any]
    draft: Mapping[str, str] | None = None
    notes: Mapping[str, Any] | None = None


def parse_version_content(text: str) -> VersionContent:
    """Parse the stored content of a version of minutes, whichever version of the program finished it."""
    content = json.loads(text)
    if content["format"] != _FORMAT_OF_1_2_0:
        return VersionContent(
            record=content["record"],
            identity=content["identity"],
            printed=content["printed"],
            draft=content.get("draft"),
            notes=content.get("notes"),
        )

    if content["kind"] == "short":
        return _convert_short_minutes_of_1_2_0(content)
    return _convert_formal_minutes_of_1_2_0(content)


def matches_sealed(sealed: Any, current: Any) -> bool:
    """Return whether all sealed values are unchanged. A field that the seal does not have is ignored."""
    if isinstance(sealed, dict) and isinstance(current, dict):
        return all(name in current and matches_sealed(value, current[name]) for name, value in sealed.items())
    if isinstance(sealed, list) and isinstance(current, list):
        return len(sealed) == len(current) and all(map(matches_sealed, sealed, current))
    return bool(sealed == current)


# The keys that the functions below read are those that 1.2.0 wrote. They must not follow a renaming of columns.


def _convert_formal_minutes_of_1_2_0(content: Mapping[str, Any]) -> VersionContent:
    facts = content["facts"]
    meeting = facts["meeting"]
    record = {
        "meeting": {"reference": meeting["reference"], "title": meeting["title"], "date": meeting["held_on"]},
        "minutes": _convert_text_of_1_2_0(facts["minutes"]),
        "annexes": [
            {"title": annex["title"], "file_name": annex["file_name"], "digest": annex["digest"]}
            for annex in facts["annex"]
        ],
    }
    draft = _convert_text_of_1_2_0(content["draft"])
    return VersionContent(record=record, identity=content["identity"], printed=content["printed"], draft=draft)


def _convert_text_of_1_2_0(minutes: Mapping[str, str]) -> dict[str, str]:
    return {"text": minutes["body"], "chair": minutes["chaired_by"], "secretary": minutes["secretary"]}


def _convert_short_minutes_of_1_2_0(content: Mapping[str, Any]) -> VersionContent:
    facts = content["facts"]
    record = {"meeting": {"date": facts["held_on"]}, "minutes": {"text": facts["minutes"]["body"]}}

    people = []
    for party_id, (name, title, is_guest, presence, holder) in zip(content["party_ids"], facts["people"], strict=True):
        person = {
            "party_id": party_id,
            "name": name,
            "title": title,
            "is_guest": is_guest,
            "presence": presence,
            "represented_by": holder,
        }
        people.append(person)

    # Only the printed attendance has the quorum, as its last paragraph.
    last_paragraph = content["printed"]["attendance"].split("\n\n")[-1]
    notes = {
        "starts": facts["starts"],
        "place": facts["place"],
        "people": people,
        "quorum": last_paragraph if last_paragraph.startswith(("Le quorum", "The quorum")) else "",
        "followed": facts["followed"],
        "elections": content["elections"],
    }
    return VersionContent(record=record, identity=content["identity"], printed=content["printed"], notes=notes)
