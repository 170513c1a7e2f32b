"""Read the columns of a list that give guardians and households."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Collection, Iterator, Mapping
from functools import cached_property

from secretariat.core.member_kind import MemberKind
from secretariat.core.text_normalization import normalize
from secretariat.features.member_import.amount_cells import is_blank
from secretariat.features.member_import.club_columns import GUARDIAN_ROLES, ColumnRole
from secretariat.features.member_import.exported_columns import is_record_export
from secretariat.features.member_import.imported_lines import ImportedLines
from secretariat.features.member_import.imported_value_hashes import ImportedValues
from secretariat.features.member_import.member_refs import is_saved_ref
from secretariat.features.member_import.order_columns import OrderColumns
from secretariat.features.member_import.understanding.family_links import FamilyLinks
from secretariat.features.member_import.understanding.parent_columns import ParentColumns
from secretariat.features.members.fields.export_headers import get_mail_merge_headers
from secretariat.features.members.rules.members import PartyKind
from secretariat.formats.table_types import get_column_title

_PAYER_KEYS = {
    ColumnRole.GUARDIAN: "payer_last_name",
    ColumnRole.GUARDIAN_FIRST_NAME: "payer_first_name",
    ColumnRole.GUARDIAN_EMAIL: "payer_email",
}


class FamilyColumnReader:
    """Hand the guardians and households that a list states to ``FamilyLinks``, and use up their cells."""

    def __init__(
        self, lines: ImportedLines, member_kind: MemberKind, orders: OrderColumns, imported: ImportedValues
    ) -> None:
        self._lines = lines
        self._table = lines.table
        self._mapping = lines.mapping
        self._drafts = lines.drafts
        self._refs = lines.refs
        self._member_kind = member_kind
        self._orders = orders
        self._imported = imported

    def plan_links(
        self,
        links: FamilyLinks,
        indexes: Mapping[int, int],
        split_lines: Collection[int],
        changes_address: Callable[[int], bool],
    ) -> None:
        """Plan and propose in ``links`` the families of the persons whose draft ``indexes`` are given by reference.

        ``split_lines`` are the numbers of the lines that this import proposes to split in two. ``changes_address``
        tells by reference whether the import replaces a known member's address.
        """
        if not GUARDIAN_ROLES.isdisjoint(self._mapping.roles.values()):
            listed = {ref: index for ref, index in indexes.items() if not self._keeps_family(ref)}
            for ref, index in listed.items():
                self._parents.assign_details(links, ref, index)

            self._compare_guardians(links, indexes, changes_address)
            self._read_guardians(links, indexes)
            self._read_other_parents(links, indexes)

            for ref, index in listed.items():
                links.read_stored_guardian(ref, self._parents.get_guardian_cells(index))
        self._read_heads(links)
        if "payer_last_name" in self._orders.positions:
            links.propose_payers({ref: self._read_payer(index) for ref, index in indexes.items()}, self._imported)

        # A couple that was split by an earlier import, and has parted since, is only proposed again.
        couples = []
        for index in indexes.values():
            if self._drafts[index].line in split_lines and (couple := self._lines.get_couple(index)):
                couples.append(couple)

        links.propose_families([*couples, *self._read_households(links)], self._exported_refs)

    def _read_payer(self, index: int) -> dict[ColumnRole, str]:
        cells = self._lines.get_cells(index)
        return {role: self._orders.get_cell(cells, key) for role, key in _PAYER_KEYS.items()}

    @cached_property
    def _exported_refs(self) -> set[int]:
        """Return the references of the lines that our own export wrote, as opposed to those added to it by hand."""
        headers = self._table.headers
        if not is_record_export(headers):
            return set()
        position = headers.index(get_mail_merge_headers()[0])
        return {ref for index, ref in self._refs.items() if self._lines.get_cells(index)[position]}

    def _keeps_family(self, ref: int) -> bool:
        """Return whether a line is the export of a known member, whose family may have changed since."""
        return is_saved_ref(ref) and ref in self._exported_refs

    def _read_households(self, links: FamilyLinks) -> Iterator[list[int]]:
        """Yield the references of the persons who have the same cell under « Foyer », unless all had it last time."""
        households: dict[str, list[int]] = defaultdict(list)
        for index, _position, cell in self._lines.take_cells(ColumnRole.HOUSEHOLD):
            if self._drafts[index].kind is PartyKind.PERSON and not is_blank(cell):
                households[normalize(cell)].append(self._refs[index])
                links.plan_housemates(self._refs[index], cell)

        for name, refs in households.items():
            are_new = [self._imported.record(ref, "household", name) for ref in refs]
            if any(are_new) and not all(map(self._keeps_family, refs)):
                yield refs

    @cached_property
    def _parents(self) -> ParentColumns:
        return ParentColumns(self._lines, self._member_kind)

    def _compare_guardians(
        self, links: FamilyLinks, indexes: Mapping[int, int], changes_address: Callable[[int], bool]
    ) -> None:
        """Compare the guardians of known members with the parents on their lines, given by reference."""
        for ref, index in indexes.items():
            is_kept = self._keeps_family(ref) or ref in self._lines.outdated_ids
            if links.has_guardian(ref) and not is_kept:
                first = self._parents.get_first_cells(index)
                second = self._parents.get_second_cells(index)
                links.propose_other_guardian(ref, (first, second), changes_address)

    def _read_guardians(self, links: FamilyLinks, person_refs: Collection[int]) -> None:
        """Plan the guardian that each line names, and move to the notes the cells that are not used up."""
        roles = self._parents.first_roles
        for index, draft in enumerate(self._drafts):
            cells = self._lines.get_cells(index)
            filled = {position: cells[position] for position in roles if cells[position]}
            by_role = self._parents.get_first_cells(index)

            ref = self._refs.get(index)
            is_used = False
            if ref is not None:
                if self._keeps_family(ref) or (ref in self._exported_refs and ColumnRole.GUARDIAN not in by_role):
                    is_used = True
                elif filled and ref in person_refs:
                    is_used = self._plan_guardian(links, ref, by_role)

            for position, cell in filled.items():
                self._lines.pop_extra(draft, position)
                if not is_used and any(map(str.isalnum, cell)):
                    draft.add_note(get_column_title(self._table, position), cell)

    def _plan_guardian(self, links: FamilyLinks, ref: int, cells: Mapping[ColumnRole, str]) -> bool:
        """Plan the guardian whom ``cells`` name unless the user has removed her; return whether they are used up."""
        is_new_value = self._imported.record(ref, "guardian", cells.get(ColumnRole.GUARDIAN))
        if not is_new_value and not links.has_guardian(ref):
            return True
        return links.plan_listed_guardian(ref, cells)

    def _read_heads(self, links: FamilyLinks) -> None:
        """Attach each person to the adult named under « Rattaché à », unless an earlier import did it."""
        for index, position, cell in self._lines.take_cells(ColumnRole.ATTACHED_TO):
            draft = self._drafts[index]
            ref = self._refs[index]
            head_ref = links.find_head(ref, cell) if draft.kind is PartyKind.PERSON else None
            if head_ref is None:
                draft.add_note(get_column_title(self._table, position), cell)
                continue

            is_new_value = self._imported.record(ref, "head", normalize(cell))
            if is_new_value:
                links.attach(ref, head_ref)

    def _read_other_parents(self, links: FamilyLinks, indexes: Mapping[int, int]) -> None:
        """Take the other parent as the guardian on the lines, given by reference, that do not name the first."""
        refs = [ref for ref in indexes if not links.has_guardian(ref)]
        for ref in refs:
            by_role = self._parents.get_second_cells(indexes[ref])
            if ColumnRole.GUARDIAN in by_role:
                self._plan_guardian(links, ref, by_role)
