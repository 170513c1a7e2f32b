"""Keep the contact details of whoever paid from replacing those of the member."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from typing import Any

from secretariat.core.name_comparison import is_same_name
from secretariat.features.member_import.understanding.imported_line_draft import MemberImportDraft
from secretariat.formats.header_detection import split_header_words
from secretariat.importing.fields import Subject
from secretariat.importing.header_words import FILLER_WORDS, SUBJECT_BY_WORD
from secretariat.importing.member_lists import ADDRESS_KEYS

_DETAIL_GROUPS = (("email",), ("phone", "mobile"), ADDRESS_KEYS)  # each is replaced or kept as a whole
_PAYER_SUBJECTS = (Subject.PAYER, Subject.BILLING)
_NAME_WORDS = frozenset(("nom", "prenom", "name", "first", "last", "famille", "et"))


class PayerColumns:
    """Find the payer's name, and the member's contact details that are filled from the payer's columns."""

    def __init__(self, headers: Sequence[str], keys: Sequence[str]) -> None:
        self._keys: frozenset[str] = frozenset()
        self._name_positions = []
        self._has_payer = False
        for position, header in enumerate(headers):
            words = set(split_header_words(header))
            marks = {word for word in words if SUBJECT_BY_WORD.get(word) in _PAYER_SUBJECTS}
            if not marks or "a payer" in " ".join(split_header_words(header)):
                continue

            self._has_payer |= any(SUBJECT_BY_WORD[word] is Subject.PAYER for word in marks)
            self._keys = self._keys.union(*(group for group in _DETAIL_GROUPS if keys[position] in group))
            if words & _NAME_WORDS and words - marks - FILLER_WORDS <= _NAME_WORDS:
                self._name_positions.append(position)

    def find_payer_keys(self, draft: MemberImportDraft, cells: Sequence[str]) -> frozenset[str]:
        """Return the keys of a line's details that are somebody else's. A billing address alone is the member's."""
        if not self._keys:
            return self._keys

        payer = " ".join(cells[position] for position in self._name_positions).strip()
        is_member = is_same_name(payer, draft.name) if payer else not self._has_payer
        return frozenset() if is_member else self._keys


def drop_payer_details(
    values: Mapping[str, Any], payer_keys: Collection[str], stored: Mapping[str, Any]
) -> dict[str, Any]:
    """Return a line's values without the payer's details, apart from those that the record lacks."""
    kept = [group for group in _DETAIL_GROUPS if any(stored.get(key) for key in group if key != "country")]
    dropped = {key for group in kept for key in group if key in payer_keys}
    return {key: value for key, value in values.items() if key not in dropped}
