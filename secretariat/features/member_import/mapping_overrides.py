"""Override a detected column mapping with the user's choices, given now or saved at the last import."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from collections.abc import Mapping as Dictionary

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.features.member_import.club_columns import (
    ColumnRole,
)
from secretariat.features.member_import.column_mapping import MemberColumnMapping
from secretariat.features.member_import.column_questions import answer_figure
from secretariat.features.members.fields.importable_fields import (
    BY_KEY,
    MATCHED_FIELDS,
)
from secretariat.formats.table_reader import ParsedTable, compute_header_signature
from secretariat.importing.figure_columns import NOT_IMPORTED
from secretariat.importing.headers import get_vocabulary, normalize_header


class InvalidMemberMappingError(UserError):
    """Raised when a mapping names a column or a field that does not exist."""


def apply_saved_choices(
    saved_keys: Sequence[str], previously_detected: Sequence[str], detected: MemberColumnMapping
) -> tuple[str, ...]:
    """Return the detected field keys, overridden where the user changed the detection at the last import."""
    keys = []
    for saved, detected_before, detected_now in zip(saved_keys, previously_detected, detected.keys, strict=True):
        is_unknown_field = saved != "" and saved not in BY_KEY
        keys.append(detected_now if saved == detected_before or is_unknown_field else saved)
    return tuple(keys)


def apply_mapping_overrides(
    table: ParsedTable, mapping: MemberColumnMapping, overrides: Dictionary[str, str], hidden: Collection[str] = ()
) -> MemberColumnMapping:
    """Return the mapping changed by ``{header: field}``. An empty field skips the column.

    Headers and fields are compared normalized, and a column may be given by its number. The fields in ``hidden`` are
    not suggested. Raises ``InvalidMemberMappingError``.
    """
    names = [normalize_header(header) for header in table.headers]
    for header, wanted in overrides.items():
        wanted_name = normalize_header(header)
        if wanted_name in names:
            index = names.index(wanted_name)
        elif header.strip().isdecimal() and 1 <= int(header) <= len(names):
            index = int(header) - 1
        else:
            raise InvalidMemberMappingError(
                N_("The file has no column “{header}”: check its first line."), header=header
            )

        if wanted in (*ColumnRole, NOT_IMPORTED.key):
            mapping = answer_figure(table.headers, mapping, index, wanted)
        else:
            mapping = mapping.with_column(index, resolve_field_key(wanted, hidden))
    return mapping


def resolve_field_key(wanted: str, hidden: Collection[str] = ()) -> str:
    """Return the key of a field given by key, title or known header. Raises ``InvalidMemberMappingError``."""
    if not wanted.strip() or wanted in BY_KEY:
        return wanted.strip()

    match = get_vocabulary(MATCHED_FIELDS).find_field(wanted)
    if match is None:
        raise InvalidMemberMappingError(
            N_("There is no field “{field}”: choose one of {fields}."),
            field=wanted,
            fields=", ".join((*(key for key in BY_KEY if not BY_KEY[key].number and key not in hidden), *ColumnRole)),
        )
    return match.key


def compute_layout_signature(table: ParsedTable, mapping: MemberColumnMapping) -> str:
    """Return the key under which a file layout is saved: from its headers, or its field keys if it has none."""
    return compute_header_signature(table.headers if table.has_header else ("#", *mapping.keys))
