"""Refer to the persons of an import, some of whom are not saved yet.

Households, dues and payments are worked out before anything is written, so new members need a key too. A reference
(``ref``) is the party id of a saved person, or a negative number for an unsaved one. Both kinds can thus share the
mappings and rules that take party ids. Only this module builds or tests that sign.
"""

from collections.abc import Iterable, Mapping


def build_unsaved_ref(draft_index: int) -> int:
    """Return the reference of the new member that a draft will create."""
    return -1 - draft_index


def is_unsaved_ref(ref: int) -> bool:
    """Return whether a reference is that of a member whom the import will create."""
    return ref < 0


def is_saved_ref(ref: int) -> bool:
    """Return whether a reference is the party id of somebody who was in the file before the import."""
    return ref > 0


def resolve_ref(ref: int, new_ids: Mapping[int, int]) -> int:
    """Return the party id of a reference. ``new_ids`` gives those of the members just created, by reference."""
    return new_ids.get(ref, ref)


def pick_representative_ref(refs: Iterable[int]) -> int:
    """Return the reference that stands for several: of saved persons the first created, of new ones the first listed.

    Between a saved person and a new one, the choice is arbitrary.
    """
    return min(refs, key=abs)
