"""Load what the user chose for the possible duplicates of earlier imports."""

from __future__ import annotations

import hashlib

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.features.member_import.understanding.imported_line_draft import MemberImportDraft
from secretariat.features.members.models import ImportMapping

MERGED_LINES_KEY = "merged"
"""Key under which a saved layout stores the lines that the user matched to members; see :func:`hash_draft`."""

SKIPPED_LINE = 0
"""Stored under ``MERGED_LINES_KEY``, in place of a party id, for a line that the user chose to skip."""

UNDECIDED_LINES_KEY = "undecided"
"""Key under which a saved layout stores, by file digest, the keys of the possible duplicates left undecided."""


def load_previous_matches(session: Session) -> dict[str, int]:
    """Load the party id that the user chose for lines of earlier imports, or ``SKIPPED_LINE``, by line hash."""
    layouts = session.scalars(select(ImportMapping.fields).order_by(ImportMapping.id))
    return {mark: party_id for fields in layouts for mark, party_id in fields.get(MERGED_LINES_KEY, {}).items()}


def load_undecided_lines(session: Session, digest: str) -> set[int]:
    """Load the keys of the possible duplicates that the last import of a file left undecided."""
    layouts = session.scalars(select(ImportMapping.fields))
    return {key for fields in layouts for key in fields.get(UNDECIDED_LINES_KEY, {}).get(digest, ())}


def hash_draft(draft: MemberImportDraft) -> str:
    """Return a hash of name, postcode and birth date that finds the line in later lists without storing them."""
    parts = (draft.match_key, *(str(draft.values.get(key, "")) for key in ("postcode", "born_on")))
    if draft.is_second:
        parts += ("second",)
    return hashlib.sha256("\n".join(parts).encode()).hexdigest()[:20]
