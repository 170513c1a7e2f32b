"""Collect an import's changes to one member, holding back those that the record's history overrides."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

import msgspec

from secretariat.core.i18n import _
from secretariat.core.structs import Struct
from secretariat.core.text_normalization import group_key, name_key, normalize, split_words
from secretariat.features.member_import.imported_value_hashes import hash_imported_value
from secretariat.features.member_import.rows import Difference
from secretariat.features.member_import.understanding.known_records import ManualEdits, ManualEditsByParty
from secretariat.features.member_import.understanding.value_comparison import is_same_value, is_shortened_name
from secretariat.features.members.commands import NewContact
from secretariat.features.members.fields.importable_fields import BY_KEY, KEPT_AS_EXTRA
from secretariat.features.members.fields.value_text import format_field_value
from secretariat.features.members.rows import ContactRow, ExistingMember, FormerIdentities
from secretariat.features.members.rules.field_definitions import (
    CONTACT_FACTS,
    MEMBERSHIP_FACTS,
)

GROUP_KEYS = frozenset(name.removesuffix("_id") for name in MEMBERSHIP_FACTS if name.endswith("_id"))

APPEND_ONLY_KEYS = frozenset((KEPT_AS_EXTRA, *(key for key, import_field in BY_KEY.items() if import_field.is_added)))

# What an outdated line still changes. The rate goes to the enrolment of its season, then the record gets its own back.
_HISTORY_KEYS = frozenset(("category", "joined_on", *APPEND_ONLY_KEYS))


class MemberImportUpdate(Struct):
    """Hold an import's changes to one member: new values, contacts to add or edit, and their preview."""

    member: ExistingMember
    only_fills: bool = False
    """Whether only empty fields are filled, because a file imported again predates later corrections."""
    manual_edits: ManualEditsByParty = msgspec.field(default_factory=dict)
    imported_hashes: str = ""
    """Hashes of the values that earlier imports gave for this member."""
    prefers_file: bool = False
    """Whether the user chose the file's values over those protections."""
    is_held: bool = False
    """Whether a new value in the line was held back in favour of a manual edit."""
    former: FormerIdentities | None = None
    is_outdated: bool = False
    """Whether the member is enrolled for a later season than the list's."""
    lists_enrolments: bool = False
    """Whether the file is a season's list of members, rather than any list of contacts."""
    replaces_contact_details: bool = False
    values: dict[str, Any] = msgspec.field(default_factory=dict)
    new_contacts: list[NewContact] = msgspec.field(default_factory=list)
    contacts: list[tuple[ContactRow, dict[str, Any]]] = msgspec.field(default_factory=list)
    differences: list[Difference] = msgspec.field(default_factory=list)
    warnings: list[str] = msgspec.field(default_factory=list)

    @property
    def keeps_stored_values(self) -> bool:
        """Return whether the line may only fill what is empty."""
        return self.only_fills or self.is_outdated

    def set_value(self, key: str, before: Any, after: Any, *, added: str = "") -> None:
        """Record a field's new value, unless a manual edit or fill-only mode keeps the old one.

        For an append-only field, the preview shows only ``added``.
        """
        if self.only_fills and before:
            return
        if self.is_outdated and before and key not in _HISTORY_KEYS:
            return

        label = BY_KEY[key].label
        edits = None if key in APPEND_ONLY_KEYS else self.get_manual_edits(self.member.party_id, key)
        if self.hold_for_manual_edit(edits, key, label, before, after):
            return
        if self.hold_for_newer_value(self.member.party_id, key, label, before, after):
            return
        self.force_value(key, before, after, added=added)

    def force_value(self, key: str, before: Any, after: Any, *, added: str = "") -> None:
        """Record a field's new value as :meth:`set_value` does, whatever was edited by hand."""
        label = BY_KEY[key].label
        self.values[key] = after
        self.replaces_contact_details |= bool(before) and key in (*CONTACT_FACTS, "street")
        if added:
            self.differences.append(Difference(label=label, before="", after=added))
        else:
            before_text = format_field_value(key, before)
            self.differences.append(Difference(label=label, before=before_text, after=format_field_value(key, after)))

    def hold_for_newer_value(self, party_id: int, key: str, label: str, before: Any, after: Any) -> bool:
        """Hold back with a warning a party's former e-mail or number, and return whether ``after`` is one."""
        if self.former is None or self.prefers_file or not before or key not in ("email", "number"):
            return False
        texts = (self.former.emails if key == "email" else self.former.numbers).get(party_id, ())
        if not any(is_same_value(key, text, after) for text in texts):
            return False

        self.is_held = True
        message = _("{field}: “{before}” stays. The list still has “{after}”.")
        self.warnings.append(message.format(field=label, before=before, after=after))
        return True

    def list_former_names(self, party_id: int) -> Sequence[str]:
        return self.former.names.get(party_id, ()) if self.former else ()

    def was_imported(self, *fact: object) -> bool:
        """Return whether an earlier import gave the same value, in which case the record was corrected since."""
        return (
            not self.prefers_file and bool(self.imported_hashes) and hash_imported_value(*fact) in self.imported_hashes
        )

    def get_manual_edits(self, party_id: int, key: str) -> ManualEdits | None:
        """Return the history of manual edits to a party's field, or None."""
        return self.manual_edits.get(party_id, {}).get(key)

    def hold_for_manual_edit(self, edits: ManualEdits | None, key: str, label: str, before: Any, after: Any) -> bool:
        """Hold back with a warning an imported value that a manual edit overrides, and return whether it does.

        It does if the file has a value that a user replaced or erased, or would replace a value that a user typed.
        """
        if edits is None:
            return False

        olds = (old for old in edits.replaced if old not in (None, ""))
        is_older = any(old == after or is_equivalent_value(key, old, after) for old in olds)
        if not is_older and (self.prefers_file or not before or before != edits.typed[-1]):
            return False

        message_values = {
            "field": label,
            "before": format_field_value(key, before),
            "after": format_field_value(key, after),
        }
        self.is_held |= not is_older
        if before and is_older:
            warning = _("{field}: “{before}” is kept, because it was entered to replace “{after}”.", **message_values)
        elif before:
            warning = _(
                "{field}: “{before}” was entered on the record and is kept. The list has “{after}”.", **message_values
            )
        else:
            warning = _("{field}: “{after}” is not imported, because it was erased from the record.", **message_values)
        self.warnings.append(warning)
        return True


def is_equivalent_value(key: str, before: Any, after: Any) -> bool:
    """Return whether an imported value is only another spelling or a short form of the stored one."""
    if key in ("email", "number"):
        return is_same_value(key, before or "", after)
    if key == "name" and len(after) < len(before or "") and is_shortened_name(normalize(after), normalize(before)):
        return True  # « Écume Carto » must not replace « Écume Cartographie »
    if key == "city" and before and f"{' '.join(split_words(before))} ".startswith(f"{_normalize_town(after)} "):
        return True  # « Le Puy (43) » must not replace « Le Puy-en-Velay »

    if not isinstance(after, str):
        return False
    stored = str(before or "")
    if key.endswith("name"):
        return name_key(stored) == name_key(after)
    if key in GROUP_KEYS:
        return group_key(stored) == group_key(after)
    return normalize(stored) == normalize(after)


def _normalize_town(text: str) -> str:
    return " ".join(split_words(text.partition("(")[0]))


def list_field_versions(value: str, edits: ManualEdits | None) -> list[Any]:
    """Return a field's current value, then those that were replaced by hand."""
    return [value, *edits.replaced] if edits else [value]
