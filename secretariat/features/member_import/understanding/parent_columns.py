"""Read the parents' columns of a list, and give each parent the right e-mail address and phone."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from secretariat.core.email_validation import check_email
from secretariat.core.errors import UserError
from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_list
from secretariat.core.member_kind import MemberKind
from secretariat.features.member_import.club_columns import GUARDIAN_ROLES, ColumnRole
from secretariat.features.member_import.column_detection import detect_other_parent_roles
from secretariat.features.member_import.imported_lines import ImportedLines
from secretariat.features.member_import.understanding.family_links import FamilyLinks
from secretariat.features.member_import.understanding.guardian_cells import split_parent_emails
from secretariat.features.member_import.understanding.parent_emails import KnownParentEmails, find_guardian_email
from secretariat.features.members.fields.importable_fields import KEPT_AS_EXTRA
from secretariat.features.members.rules.extra_fields import SECOND_EMAIL
from secretariat.formats.header_detection import split_header_words
from secretariat.formats.table_types import get_column_title
from secretariat.importing.member_lists import PARENT_WORDS

ParentCells = dict[ColumnRole, str]


class ParentColumns:
    """Give by role the cells of a line's first parent, whose columns have the guardian's roles, and of the second."""

    def __init__(self, lines: ImportedLines, member_kind: MemberKind) -> None:
        self._lines = lines
        self.first_roles = {position: role for position, role in lines.mapping.roles.items() if role in GUARDIAN_ROLES}
        self._second_roles = detect_other_parent_roles(lines.table, lines.mapping, member_kind)
        self._positions = {role: position for position, role in self.first_roles.items()}

        # Under « Responsable », the columns « E-mail papa » and « Tél papa » may not be the guardian's.
        self._unsure_roles: set[ColumnRole] = set()
        if not self._names_parent(ColumnRole.GUARDIAN):
            self._unsure_roles = set(filter(self._names_parent, self._positions))

        self._first_cells: dict[int, ParentCells] = {}  # by draft, once assigned
        self._second_is_guardian: set[int] = set()  # the drafts whose recorded guardian is the second parent

    def _names_parent(self, role: ColumnRole) -> bool:
        """Return whether the title of a role's column says « père » or « mère », or the like."""
        header = self._lines.table.headers[self._positions[role]] if role in self._positions else ""
        return not PARENT_WORDS.isdisjoint(split_header_words(header))

    def get_first_cells(self, index: int) -> ParentCells:
        if index in self._first_cells:
            return self._first_cells[index]
        return self._read_cells(index, self.first_roles)

    def get_second_cells(self, index: int) -> ParentCells:
        return self._read_cells(index, self._second_roles)

    def get_guardian_cells(self, index: int) -> ParentCells:
        """Return the cells of the parent who is the recorded guardian, or else of the first."""
        return self.get_second_cells(index) if index in self._second_is_guardian else self.get_first_cells(index)

    def _read_cells(self, index: int, roles: Mapping[int, ColumnRole]) -> ParentCells:
        cells = self._lines.get_cells(index)
        by_role = {role: cells[position] for position, role in roles.items() if cells[position]}
        if emails := by_role.get(ColumnRole.GUARDIAN_EMAIL):
            by_role[ColumnRole.GUARDIAN_EMAIL], _second = split_parent_emails(emails)
        return by_role

    def assign_details(self, links: FamilyLinks, ref: int, index: int) -> None:
        """Decide which details of a line are the guardian's, and make the other parent's address the second e-mail."""
        cells = self._first_cells[index] = self._read_cells(index, self.first_roles)
        second_cells = self.get_second_cells(index)
        first_email, other_email = split_parent_emails(self._get_cell(index, ColumnRole.GUARDIAN_EMAIL))

        if not links.find_stored_guardian(ref, cells) and links.find_stored_guardian(ref, second_cells):
            self._second_is_guardian.add(index)
            other_email = _parse_email(first_email)
        elif other_email or self._unsure_roles:
            other_email = self._sort_details(links, ref, index)

        own_cells = self.get_guardian_cells(index)
        known = links.find_parent_emails(ref, own_cells) if self._has_second_email(index) else KnownParentEmails()
        self._set_second_email(index, own_cells.get(ColumnRole.GUARDIAN_EMAIL, ""), other_email, known)

    def _sort_details(self, links: FamilyLinks, ref: int, index: int) -> str:
        """Leave in the first parent's cells only what may be the guardian's, and return the other parent's address."""
        cells = self._first_cells[index]
        first, in_same_cell = split_parent_emails(self._get_cell(index, ColumnRole.GUARDIAN_EMAIL))
        guardian = links.parse_parent(ref, cells)
        if guardian is None:
            return in_same_cell

        has_unsure_columns = ColumnRole.GUARDIAN_EMAIL in self._unsure_roles and not in_same_cell
        emails = (first, self._read_second_column(index) if has_unsure_columns else in_same_cell)
        is_recorded = links.find_stored_guardian(ref, cells) is not None
        if not any(emails) or not (has_unsure_columns or in_same_cell):
            self._sort_phones(index, None, is_recorded=is_recorded)
            return ""

        known = links.find_parent_emails(ref, cells)
        own = find_guardian_email(emails, guardian, known)
        is_column_known = has_unsure_columns and emails[0].lower() != emails[1].lower()
        self._sort_phones(index, own if is_column_known else None, is_recorded=is_recorded)
        if own is not None:
            cells[ColumnRole.GUARDIAN_EMAIL] = emails[own]
            return _parse_email(emails[1 - own])

        # A guess may fill an empty field, but replaces nothing.
        draft = self._lines.drafts[index]
        other_email = in_same_cell
        ignored_emails = []
        if is_recorded and known.guardian:
            cells.pop(ColumnRole.GUARDIAN_EMAIL, None)
            ignored_emails.append(emails[0])
        if known.other and has_unsure_columns:
            draft.values.get(KEPT_AS_EXTRA, {}).pop(SECOND_EMAIL.name, None)
            ignored_emails.append(emails[1])
            other_email = ""

        draft.add_warning(_describe_unsure_emails(guardian.name, emails, ignored_emails))
        return other_email

    def _sort_phones(self, index: int, own: int | None, *, is_recorded: bool) -> None:
        """Note a phone that may not be the guardian's. ``own`` is her e-mail column, if known."""
        is_kept = own == 0 or (own is None and not is_recorded)
        if is_kept or ColumnRole.GUARDIAN_PHONE not in self._unsure_roles:
            return

        if phone := self._first_cells[index].pop(ColumnRole.GUARDIAN_PHONE, ""):
            self._add_note(index, ColumnRole.GUARDIAN_PHONE, phone)

    def _set_second_email(self, index: int, own: str, other: str, known: KnownParentEmails) -> None:
        """Give a member the ``other`` parent's address, or note it if she has another second address."""
        values = self._lines.drafts[index].values
        listed = values.get(KEPT_AS_EXTRA, {}).get(SECOND_EMAIL.name, "").lower()

        # The guardian's own address never takes the place of the other parent's.
        is_own = bool(listed) and listed == own.lower()
        if is_own and (known.other or other or self._unsure_roles):
            del values[KEPT_AS_EXTRA][SECOND_EMAIL.name]

        if other and other.lower() != own.lower():
            extra = values.setdefault(KEPT_AS_EXTRA, {})
            extra.setdefault(SECOND_EMAIL.name, other)
            if extra[SECOND_EMAIL.name].lower() != other.lower():
                self._add_note(index, ColumnRole.GUARDIAN_EMAIL, other)

    def _has_second_email(self, index: int) -> bool:
        return SECOND_EMAIL.name in self._lines.drafts[index].values.get(KEPT_AS_EXTRA, {})

    def _read_second_column(self, index: int) -> str:
        """Return the valid address in the column that fills « Deuxième e-mail », or an empty string."""
        for position, title in self._lines.mapping.custom_columns.items():
            if title == SECOND_EMAIL.title:
                return _parse_email(self._lines.get_cells(index)[position])
        return ""

    def _get_cell(self, index: int, role: ColumnRole) -> str:
        return self._lines.get_cells(index)[self._positions[role]] if role in self._positions else ""

    def _add_note(self, index: int, role: ColumnRole, text: str) -> None:
        self._lines.drafts[index].add_note(get_column_title(self._lines.table, self._positions[role]), text)


def _describe_unsure_emails(guardian_name: str, emails: Sequence[str], ignored_emails: Sequence[str]) -> str:
    """Return the warning about addresses that may be either parent's. Empty strings among them are skipped."""
    listed = [email for email in emails if email]
    if len(listed) == 1:
        doubt = _(
            "The list does not say whether {address} belongs to {name} or to the other parent.",
            address=listed[0],
            name=guardian_name,
        )
    else:
        doubt = _(
            "The list does not say which e-mail address belongs to {name}: {addresses}.",
            name=guardian_name,
            addresses=format_list(listed),
        )

    losses = [_("The address {address} is not imported.", address=email) for email in ignored_emails if email]
    return " ".join([doubt, *losses, _("Check the member’s record.")])


def _parse_email(cell: str) -> str:
    """Return the address in a cell, or an empty string if it is not valid."""
    try:
        return check_email(cell)
    except UserError:
        return ""
