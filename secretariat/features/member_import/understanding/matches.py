"""Hold the results of matching the lines of a list with each other and with the members."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

import msgspec

from secretariat.core.structs import Struct
from secretariat.features.member_import.rows import ImportDuplicateCandidate
from secretariat.features.member_import.understanding.imported_line_draft import MemberImportDraft

CERTAIN_SCORE = 100
"""Score of a possible duplicate about which there is no doubt."""


class SuspectedDuplicate(Struct, frozen=True, kw_only=True):
    """Explain why a line may be a duplicate. With ``is_repeat``, the line is skipped by default."""

    candidate: ImportDuplicateCandidate
    reason: str
    is_repeat: bool = False


class MemberImportMatches(Struct):
    """Hold the match results by draft index. ``folded`` lines were merged into an earlier draft."""

    party_ids: dict[int, int] = msgspec.field(default_factory=dict)
    doubts: dict[int, SuspectedDuplicate] = msgspec.field(default_factory=dict)
    folded: set[int] = msgspec.field(default_factory=set)
    repeated: dict[int, int] = msgspec.field(default_factory=dict)
    """Index of the earlier draft that a line repeats."""
    namesakes: dict[int, int] = msgspec.field(default_factory=dict)
    """Index of the earlier organisation of the same name, for lines with no location or registry number."""
    matched_by_user: set[int] = msgspec.field(default_factory=set)
    """Lines that the user once matched to a member although the names differ."""

    def list_unmatched(self, drafts: Sequence[MemberImportDraft]) -> list[int]:
        """Return the indexes of the valid lines that are not yet matched, flagged or merged."""
        handled = self.party_ids.keys() | self.doubts.keys() | self.folded
        return [index for index, draft in enumerate(drafts) if not draft.reasons and index not in handled]


def build_line_candidate(draft: MemberImportDraft, score: int) -> ImportDuplicateCandidate:
    """Describe an earlier line as a possible duplicate of another line."""
    return ImportDuplicateCandidate(
        name=draft.name, place=format_postcode_and_city(draft.values), line=draft.line, score=score
    )


def format_postcode_and_city(values: dict[str, Any]) -> str:
    """Format the location of an imported line, e.g. « 16000 Angoulême »."""
    return f"{values.get('postcode', '')} {values.get('city', '')}".strip()
