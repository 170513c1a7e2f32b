"""Give access to the cells of the lines of an import, once each has been matched to its member."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence

from secretariat.core.locale_formatting import format_first_few_names
from secretariat.core.structs import Struct
from secretariat.core.text_normalization import normalize
from secretariat.features.member_import.club_columns import ColumnRole
from secretariat.features.member_import.column_mapping import MemberColumnMapping
from secretariat.features.member_import.understanding.imported_line_draft import MemberImportDraft
from secretariat.features.members.fields.importable_fields import KEPT_AS_EXTRA
from secretariat.formats.table_reader import ParsedTable


class ImportedLines(Struct, frozen=True, kw_only=True):
    """Hold the drafts of a list with the members that they stand for.

    An ``index`` designates a draft, of which a couple's line has two. A ``position`` designates a column.

    Attributes:
        party_ids: The party id of each known member, by draft.
        refs: The reference of each known or new member, by draft; see ``member_refs``.
        repeats: For each draft that repeats a member, the index of her first draft.
        outdated_ids: The party ids of the known members who are enrolled for a later season than the list's.
        add_tax: Gives the cells of a line with the tax added to its amounts before tax.
    """

    table: ParsedTable
    mapping: MemberColumnMapping
    drafts: Sequence[MemberImportDraft]
    party_ids: Mapping[int, int]
    refs: Mapping[int, int]
    repeats: Mapping[int, int]
    outdated_ids: frozenset[int]
    add_tax: Callable[[Sequence[str]], Sequence[str]] | None = None

    def get_first_index(self, index: int) -> int:
        """Return the index of the first draft of the member that a draft stands for."""
        return self.repeats.get(index, index)

    def get_cells(self, index: int) -> Sequence[str]:
        """Return the cells of a draft as they are read, which is with tax."""
        cells = self.get_written_cells(index)
        return self.add_tax(cells) if self.add_tax else cells

    def get_written_cells(self, index: int) -> Sequence[str]:
        """Return the cells of a draft as the file has them, to be shown or kept as text."""
        draft = self.drafts[index]
        return draft.cells or self.table.rows[draft.row].cells

    def pop_extra(self, draft: MemberImportDraft, position: int) -> None:
        """Remove a column's cell from the custom values of a draft that is being edited."""
        title = normalize(self.mapping.get_extra_field_name(self.table, position))
        extra = draft.values.get(KEPT_AS_EXTRA, {})
        for name in [name for name in extra if normalize(name) == title]:
            del extra[name]

    def list_positions(self, role: ColumnRole) -> list[int]:
        return [position for position, other in self.mapping.roles.items() if other is role]

    def take_cells(self, role: ColumnRole) -> Iterator[tuple[int, int, str]]:
        """Yield (index of the member's first draft, column, cell) for a role's filled cells, and use them up."""
        for position in self.list_positions(role):
            for index, draft in enumerate(self.drafts):
                self.pop_extra(draft, position)
                first = self.get_first_index(index)
                if first in self.refs and (cell := self.get_cells(index)[position]):
                    yield first, position, cell

    def get_couple(self, index: int) -> tuple[int, int] | None:
        """Return the references of the two people of a split line if both are imported, else None."""
        first = index - 1 if self.drafts[index].is_second else index
        second = first + 1
        is_split = second < len(self.drafts) and self.drafts[second].is_second
        if is_split and first in self.refs and second in self.refs:
            return self.refs[first], self.refs[second]
        return None

    def format_names(self, indexes: Iterable[int]) -> str:
        return format_first_few_names(list(dict.fromkeys(self.drafts[index].name for index in indexes)))
