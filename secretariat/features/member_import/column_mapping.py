"""Hold and describe the mapping of a file's columns to member fields."""

from __future__ import annotations

from collections.abc import Mapping as Dictionary
from dataclasses import dataclass, field, replace
from functools import lru_cache

from secretariat.core.i18n import _
from secretariat.features.member_import.club_columns import (
    COLUMN_ROLE_LABELS,
    ColumnRole,
)
from secretariat.features.member_import.exported_columns import (
    has_exported_dues,
)
from secretariat.features.member_import.list_kinds import ListKind
from secretariat.features.members.fields.export_headers import (
    get_dues_headers,
    get_mail_merge_headers,
    get_price_headers,
    get_season_headers,
)
from secretariat.features.members.fields.importable_fields import BY_KEY, KEPT_AS_EXTRA, MultiColumnMode
from secretariat.formats.header_detection import split_header_words
from secretariat.formats.table_reader import ParsedTable
from secretariat.formats.table_types import get_column_title

_MAX_LISTED_COLUMNS = 12
_CUSTOM_PREFIX_WORDS = frozenset(("champ", "custom", "field"))


@dataclass(frozen=True, slots=True, kw_only=True)
class MemberColumnMapping:
    """Hold the field key of each column in order; ``""`` marks a skipped column."""

    keys: tuple[str, ...]
    is_remembered: bool = False
    records_dues: bool | None = None
    """Whether amounts listed as paid are recorded as payments; None until the user is asked."""
    custom_columns: Dictionary[int, str] = field(default_factory=dict)
    """Custom field filled by an otherwise unmapped column, by position. It is created if necessary."""
    roles: Dictionary[int, ColumnRole] = field(default_factory=dict)
    """Use of the otherwise unmapped columns that hold dues, a household or a guardian, by position."""
    charter_columns: Dictionary[int, str] = field(default_factory=dict)
    """Title of the charter whose signatures a column holds, by position. Such a column has no field key."""
    unsure: frozenset[int] = field(default=frozenset(), compare=False)
    """Positions of the columns whose detected field should be checked."""
    figures: frozenset[int] = field(default=frozenset(), compare=False)
    """Positions of the columns of sums, whatever they mean."""
    asked: frozenset[int] = field(default=frozenset(), compare=False)
    """Positions of the columns whose meaning is not sure. A role that one of them has is only proposed."""
    kind: ListKind = field(default=ListKind.CONTACTS, compare=False)
    """What the file seems to be apart from its roles or, after ``settle_mapping``, what it is read as."""
    chosen_kind: ListKind | None = None
    """What the user says that the file is."""
    is_kind_open: bool = field(default=False, compare=False)
    """Whether ``settle_mapping`` found that the titles allow two kinds, and the user has chosen neither."""
    activity_candidates: Dictionary[int, ColumnRole] = field(default_factory=dict, compare=False)
    """Columns that may hold activities, with the role that each would then have."""

    @property
    def is_empty(self) -> bool:
        return not any(self.keys)

    def with_column(
        self, position: int, key: str, custom_field: str = "", role: ColumnRole | None = None
    ) -> MemberColumnMapping:
        """Return a copy in which one column maps to ``key``, to the custom field ``custom_field`` or to a ``role``.

        A field that takes a single column is removed from its previous one.
        """
        is_single = key in BY_KEY and BY_KEY[key].several is MultiColumnMode.FIRST_ONLY
        keys = ["" if is_single and other_key == key else other_key for other_key in self.keys]
        keys[position] = key
        custom_fields = {index: name for index, name in {**self.custom_columns, position: custom_field}.items() if name}
        roles = {index: use for index, use in {**self.roles, position: role}.items() if use}

        settled = {position} if custom_field or key != KEPT_AS_EXTRA else set()
        return replace(
            self,
            keys=tuple(keys),
            is_remembered=False,
            custom_columns=custom_fields,
            roles=roles,
            charter_columns={index: title for index, title in self.charter_columns.items() if index != position},
            unsure=self.unsure - {position},
            asked=self.asked - {position},
            activity_candidates={index: use for index, use in self.activity_candidates.items() if index not in settled},
        )

    def with_charter(self, position: int, title: str) -> MemberColumnMapping:
        """Return a copy in which one column holds the signatures of a charter."""
        mapping = self.with_column(position, "")
        return replace(mapping, charter_columns={**mapping.charter_columns, position: title})

    def get_extra_field_name(self, table: ParsedTable, position: int) -> str:
        """Return the unique name under which an unmapped column's cells are stored on the record."""
        return (
            self.custom_columns.get(position)
            or build_extra_titles(table.headers)[position]
            or get_column_title(table, position)
        )


@lru_cache(8)
def build_extra_titles(headers: tuple[str, ...]) -> list[str]:
    """Return a unique title for each header, without the prefix of « Champ : Taille ». Empty ones stay empty."""
    titles: list[str] = []
    for header in headers:
        before, _colon, label = header.partition(":")
        has_prefix = label.strip() and _CUSTOM_PREFIX_WORDS & set(split_header_words(before))
        base = label.strip() if has_prefix else header

        title = base
        number = 2
        while title and title in titles:
            title = f"{base} ({number})"
            number += 1
        titles.append(title)
    return titles


def describe_mapping(table: ParsedTable, mapping: MemberColumnMapping) -> list[tuple[str, str]]:
    """Return ``(column title, field title)`` for each column. The field title is empty for a skipped column."""
    titles = {index: _(COLUMN_ROLE_LABELS[role]) for index, role in mapping.roles.items()}
    titles.update(mapping.custom_columns)
    titles |= {index: _("Signature of “{title}”", title=title) for index, title in mapping.charter_columns.items()}
    return [
        (get_column_title(table, index), titles.get(index) or (BY_KEY[key].label if key in BY_KEY else ""))
        for index, key in enumerate(mapping.keys)
    ]


def list_skipped_columns(table: ParsedTable, mapping: MemberColumnMapping) -> list[str]:
    """Return the titles of up to twelve filled columns that are not imported, numbering ambiguous ones."""
    computed = [*get_mail_merge_headers(), *get_season_headers()]
    if has_exported_dues(table.headers):
        _due_header, _paid_header, settled_header = get_dues_headers()
        computed.append(settled_header)  # it has no role, but is read with the amount due
        computed += get_price_headers()

    titles = []
    for index, key in enumerate(mapping.keys):
        is_used = key or index in mapping.charter_columns
        if is_used or index not in table.first_filled or table.headers[index] in computed:
            continue
        title = get_column_title(table, index)
        if table.headers.count(title) > 1:
            title = _("{header} (column {number})", header=title, number=index + 1)
        titles.append(title)
    return titles if len(titles) <= _MAX_LISTED_COLUMNS else [*titles[:_MAX_LISTED_COLUMNS], "…"]
