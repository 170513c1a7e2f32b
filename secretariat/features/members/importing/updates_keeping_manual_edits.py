"""Collect the changes that an import makes to one member, giving priority to manual edits."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import Any

from secretariat.core.i18n import _
from secretariat.core.text_normalization import group_key, name_key, normalize, split_words
from secretariat.db.change_journal import to_journal_value
from secretariat.features.members.commands import NewContact
from secretariat.features.members.importing.existing_member_values import (
    ExistingMember,
    ManualEdits,
    ManualEditsByParty,
    format_field_value,
)
from secretariat.features.members.importing.importable_fields import BY_KEY, KEPT_AS_EXTRA
from secretariat.features.members.importing.imported_value_hashes import hash_imported_value
from secretariat.features.members.importing.repeated_lines import is_same_value, is_shortened_name
from secretariat.features.members.importing.rows import Difference
from secretariat.features.members.rows import ContactRow
from secretariat.features.members.rules.field_definitions_and_defaults import MEMBERSHIP_FACTS

GROUP_KEYS = frozenset(name.removesuffix("_id") for name in MEMBERSHIP_FACTS if name.endswith("_id"))
APPEND_ONLY_KEYS = frozenset((KEPT_AS_EXTRA, *(key for key, import_field in BY_KEY.items() if import_field.is_added)))


@dataclass(slots=True)
class MemberImportUpdate:
    """Hold an import's changes to one member: new values, contacts to add or edit, and their preview."""

    current: ExistingMember
    only_fills: bool = False
    manual_edits: ManualEditsByParty = field(default_factory=dict)
    imported_hashes: str = ""
    """Hashes of the values that earlier imports gave for this member."""
    prefers_file: bool = False
    is_held: bool = False
    """Whether a new value in the line was held back in favour of a manual edit."""
    values: dict[str, Any] = field(default_factory=dict)
    new_contacts: list[NewContact] = field(default_factory=list)
    contacts: list[tuple[ContactRow, dict[str, Any]]] = field(default_factory=list)
    differences: list[Difference] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)

    def set_value(self, key: str, before: Any, after: Any, *, added: str = "") -> None:
        """Record a field's new value, unless a manual edit or fill-only mode keeps the old one.

        For an append-only field, the preview shows only ``added``.
        """
        edits = None if key in APPEND_ONLY_KEYS else self.get_manual_edits(self.current.party_id, key)
        if (self.only_fills and before) or self.yields_to_manual_edit(edits, key, BY_KEY[key].label, before, after):
            return
        self.values[key] = after
        old, new = ("", added) if added else (format_field_value(key, before), format_field_value(key, after))
        self.differences.append(Difference(label=BY_KEY[key].label, before=old, after=new))

    def was_imported(self, *fact: object) -> bool:
        """Return whether an earlier import gave the same value, in which case the record was corrected since."""
        return (
            not self.prefers_file and bool(self.imported_hashes) and hash_imported_value(*fact) in self.imported_hashes
        )

    def get_manual_edits(self, party_id: int, key: str) -> ManualEdits | None:
        """Return the history of manual edits to a party's field, or None."""
        return self.manual_edits.get(party_id, {}).get(key)

    def yields_to_manual_edit(self, edits: ManualEdits | None, key: str, label: str, before: Any, after: Any) -> bool:
        """Return whether a manual edit overrides the imported value, and add a warning if so.

        It does if the file has a value that a user replaced or erased, or would replace a value that a user typed.
        """
        if edits is None:
            return False
        olds = (old for old in edits.replaced if old not in (None, ""))
        is_older = any(old == to_journal_value(after) or is_equivalent_value(key, old, after) for old in olds)
        if not is_older and (self.prefers_file or not before or to_journal_value(before) != edits.typed[-1]):
            return False
        message_values = {
            "field": label,
            "before": format_field_value(key, before),
            "after": format_field_value(key, after),
        }
        self.is_held |= not is_older
        self.warnings.append(
            _("{field}: “{before}” stays, somebody typed it in the place of “{after}”.", **message_values)
            if before and is_older
            else _("{field}: “{before}” stays, somebody typed it; the list says “{after}”.", **message_values)
            if before
            else _("{field}: “{after}” is not put back, somebody erased it.", **message_values)
        )
        return True


def is_equivalent_value(key: str, before: Any, after: Any) -> bool:
    """Return whether an imported value is only another spelling or a short form of the stored one."""
    if key in ("email", "number"):
        return is_same_value(key, before or "", after)
    if key == "name" and len(after) < len(before or "") and is_shortened_name(normalize(after), normalize(before)):
        return True  # « Écume Carto » must not replace « Écume Cartographie »
    if key == "city" and before and f"{' '.join(split_words(before))} ".startswith(f"{_normalize_town(after)} "):
        return True  # « Le Puy (43) » must not replace « Le Puy-en-Velay »
    compared = name_key if key.endswith("name") else group_key if key in GROUP_KEYS else normalize
    return isinstance(after, str) and compared(str(before or "")) == compared(after)


def _normalize_town(text: str) -> str:
    return " ".join(split_words(text.partition("(")[0]))
