"""Define the command that imports a list of members, and the parsed file that it takes."""

from __future__ import annotations

from collections.abc import Mapping as Dictionary
from dataclasses import replace

import msgspec

from secretariat.core.member_kind import MemberKind
from secretariat.core.structs import Struct
from secretariat.features.member_import.club_columns import ColumnRole
from secretariat.features.member_import.column_detection import detect_column_mapping
from secretariat.features.member_import.column_mapping import MemberColumnMapping
from secretariat.features.member_import.dues_columns import DuesColumnDetector
from secretariat.features.member_import.exported_columns import is_own_export
from secretariat.features.member_import.hookspecs import SignatureColumns
from secretariat.features.member_import.list_kinds import ListKind
from secretariat.features.member_import.order_columns import OrderColumns
from secretariat.features.member_import.rate_keys import build_rate_key
from secretariat.features.member_import.rows import ImportAnswers, MemberImportAction
from secretariat.features.members.fields.importable_fields import KEPT_AS_EXTRA
from secretariat.formats.table_reader import ParsedTable
from secretariat.importing.left_out import LeftOutAmount


class MemberImportSource(Struct, frozen=True, kw_only=True):
    """Hold a parsed file. ``digest`` hashes its bytes and sheet; ``was_imported`` means that both came before."""

    file_name: str
    digest: str
    table: ParsedTable
    mapping: MemberColumnMapping
    was_imported: bool = False
    custom_fields: tuple[str, ...] = ()
    """Titles of the custom fields to which a column can be mapped."""
    member_kind: MemberKind = MemberKind.BOTH
    rate_names: tuple[str, ...] = ()
    activity_names: tuple[str, ...] = ()
    has_own_rates: bool = True
    """False for a new association that has only the default category, so that the list's categories are its rates."""
    currency: str = "EUR"
    this_year: int = 0
    """The current year, which tells years of birth from seasons."""
    has_payment_sheet: bool = False
    """Whether the last column holds the payments of another sheet."""
    sheet_warning: str = ""
    """Translated sentences on the lines of other sheets that are added up."""
    sheet_left_out: tuple[LeftOutAmount, ...] = ()
    """The lines of the sheet of payments that pay nobody's dues."""
    class_sheets: tuple[str, ...] = ()
    """Names of the sheets that can be read as one list, this one included."""
    sheet_column: int | None = None
    """Position of the column that names each line's sheet; None unless they are read as one list."""
    other_details_column: int | None = None
    """Position of the column that keeps the contact details on which those sheets differ, if any do."""
    charters: SignatureColumns | None = None
    """None if charters are switched off, or if the user's role may not record signatures."""

    def is_activity(self, name: str) -> bool:
        return build_rate_key(name) in map(build_rate_key, self.activity_names)

    def _detect_enrolments(self, mapping: MemberColumnMapping) -> MemberColumnMapping:
        """Return the mapping as a season's enrolments if a list without sums gives rates or activities."""
        has_choices = "category" in mapping.keys or ColumnRole.ACTIVITIES in mapping.roles.values()
        if has_choices and mapping.kind is ListKind.CONTACTS and not is_own_export(self.table.headers):
            return replace(mapping, kind=ListKind.ENROLMENTS)
        return mapping

    def detect_mapping(self) -> MemberColumnMapping:
        """Detect the field of each column, as suits the association's kind of members."""
        rate_names = self.rate_names if self.has_own_rates else ()
        mapping = detect_column_mapping(self.table, self.custom_fields, self.member_kind, rate_names)
        if self.charters is not None and self.table.has_header:
            for position, title in self.charters.detect(self.table, self.custom_fields).items():
                mapping = mapping.with_charter(position, title)

        last = len(mapping.keys) - 1
        if self.has_payment_sheet:
            mapping = mapping.with_column(last, KEPT_AS_EXTRA)
        names_classes = sum(map(self.is_activity, self.class_sheets)) * 2 >= len(self.class_sheets)
        if self.sheet_column is not None:
            role = ColumnRole.ACTIVITIES if names_classes else ColumnRole.INFORMATION
            mapping = mapping.with_column(self.sheet_column, KEPT_AS_EXTRA, role=role)
        if self.other_details_column is not None:
            mapping = mapping.with_column(self.other_details_column, KEPT_AS_EXTRA, role=ColumnRole.INFORMATION)

        if not self.table.has_header:
            return mapping
        orders = OrderColumns(self.table.headers)
        if orders.is_order_list:
            return replace(mapping, kind=ListKind.ENROLMENTS)

        detector = DuesColumnDetector(self.table, mapping, rate_names, self.activity_names)
        lists_persons = self.member_kind.has_persons and "name" not in mapping.keys
        if not lists_persons or "ordered_on" in mapping.keys or "order" in orders.positions:
            mapping = detector.detect_money(self.custom_fields, self.this_year)
            return mapping if lists_persons else self._detect_enrolments(mapping)

        mapping = detector.detect(self.custom_fields, self.this_year)
        if self.sheet_column is not None and not names_classes:
            # Sheets may also be days or towns, so the user says whether they are classes.
            candidates = {**mapping.activity_candidates, self.sheet_column: ColumnRole.ACTIVITIES}
            mapping = replace(mapping.with_column(self.sheet_column, KEPT_AS_EXTRA), activity_candidates=candidates)
        mapping = self._detect_enrolments(mapping)
        if self.has_payment_sheet:
            # A « Payé » of the list itself is the total of these payments, not more money.
            totals = {
                position: ColumnRole.PAYMENT
                for position, role in mapping.roles.items()
                if role is ColumnRole.INSTALMENT
            }
            roles = {**mapping.roles, **totals, last: ColumnRole.INSTALMENT}
            mapping = replace(mapping, roles=roles, asked=mapping.asked - {last})
        return mapping


class ImportMembers(Struct, frozen=True, kw_only=True):
    """Import the lines of a source. ``choices`` decides possible duplicates by ``ImportLine.key``.

    With ``takes_doubtful``, undecided ones become new members unless they are repeats.
    """

    source: MemberImportSource
    mapping: MemberColumnMapping
    choices: Dictionary[int, MemberImportAction] = msgspec.field(default_factory=dict)
    takes_doubtful: bool = True
    answers: ImportAnswers = msgspec.field(default_factory=ImportAnswers)
    may_set_amounts: bool = True
