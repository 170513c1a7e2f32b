"""Read what a version of finished minutes stores under its fingerprint (docs/design/meetings.md#seals).

Every key of the content is a file format. None is taken from the name of a table or of a column.
"""

from __future__ import annotations

import json
from collections.abc import Mapping
from typing import Any

import msgspec

from secretariat.core.structs import Struct

CONTENT_FORMAT = 3
FORMAT_WITHOUT_SIGNATURE = 1
"""The first format, in which the seal held the version and no signed document existed."""


class VersionContent(Struct, frozen=True, kw_only=True):
    """The content of one version of minutes, as plain values.

    Attributes:
        record: What verification compares with the tables, as ``load_record_to_seal`` gave it. A version finished
            before 2.0 has only some of its fields, and no results.
        identity: The association's name and address, as the fields of ``AssociationIdentity``. Before 1.2.0, only its
            name.
        printed: The text that extracts and Word copies quote, from ``QuotableMinutes.to_json``. None before 1.2.0,
            when only the PDF kept all that was printed.
        place: Where it was signed; empty if that was not given or not stored.
        draft: Only for formal minutes finished before the page existed, the text with its references, or empty if it
            was not stored. Their record holds the printed text instead.
        slates: Only before 2.0, the id of the election that a resolution put to the vote, by resolution number.
    """

    record: Mapping[str, Any]
    identity: Mapping[str, Any]
    printed: Mapping[str, Any] | None
    kind: str
    place: str = ""
    draft: str | None = None
    slates: Mapping[int, int] = msgspec.field(default_factory=dict)


def parse_version_content(text: str) -> VersionContent:
    """Parse the stored content of a version of minutes, whichever version of the program finished it."""
    content = json.loads(text)
    stored_draft = content.get("draft", {})
    draft = stored_draft.get("text", stored_draft.get("body"))
    if draft is None and "printed" not in content and content["kind"] != "short":
        draft = ""

    resolutions = content.get("facts", {}).get("resolution", ())
    return VersionContent(
        record=content["record"] if content["format"] == CONTENT_FORMAT else _convert_earlier_record(content),
        identity=content.get("identity", {"name": content["association"]}),
        printed=content.get("printed"),
        kind=content["kind"],
        place=content.get("place", ""),
        draft=draft,
        slates={row["number"]: row["election_id"] for row in resolutions if row.get("election_id")},
    )


def matches_sealed(sealed: Any, current: Any) -> bool:
    """Return whether all sealed values are unchanged. A field that the seal does not have is ignored."""
    if isinstance(sealed, dict) and isinstance(current, dict):
        return all(name in current and matches_sealed(value, current[name]) for name, value in sealed.items())
    if isinstance(sealed, list) and isinstance(current, list):
        return len(sealed) == len(current) and all(map(matches_sealed, sealed, current))
    return bool(sealed == current)


def _convert_earlier_record(content: Mapping[str, Any]) -> dict[str, Any]:
    """Read the keys of formats 1 and 2. They must not follow a renaming of columns."""
    facts = content["facts"]
    minutes = facts["minutes"]
    if content["kind"] == "short":
        return {"meeting": {"date": facts["held_on"]}, "minutes": {"text": minutes["body"]}}

    meeting = facts["meeting"]
    return {
        "meeting": {"reference": meeting["reference"], "title": meeting["title"], "date": meeting["held_on"]},
        "minutes": {"text": minutes["body"], "chair": minutes["chaired_by"], "secretary": minutes["secretary"]},
        "annexes": [
            {"title": annex["title"], "file_name": annex["file_name"], "digest": annex["digest"]}
            for annex in facts.get("annex", ())
        ],
    }
