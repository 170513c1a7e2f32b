"""Recognise what the user chose for the possible duplicates of earlier imports."""

from __future__ import annotations

import hashlib

from secretariat.features.member_import.understanding.imported_line_draft import MemberImportDraft

MERGED_LINES_KEY = "merged"
"""Key under which a saved layout stores the lines that the user matched to members; see :func:`hash_draft`."""

SKIPPED_LINE = 0
"""Stored under ``MERGED_LINES_KEY``, in place of a party id, for a line that the user chose to skip."""

UNDECIDED_LINES_KEY = "undecided"
"""Key under which a saved layout stores, by file digest, the keys of the possible duplicates left undecided."""


def hash_draft(draft: MemberImportDraft) -> str:
    """Return a hash of name, postcode and birth date that finds the line in later lists without storing them."""
    parts = (draft.match_key, *(str(draft.values.get(key, "")) for key in ("postcode", "born_on")))
    if draft.is_second:
        parts += ("second",)
    return hashlib.sha256("\n".join(parts).encode()).hexdigest()[:20]
