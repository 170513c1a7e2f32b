"""Provide the import step that previews the file and maps each column to a member field."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from itertools import islice

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QCheckBox, QWidget

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.member_kind import MemberKind
from secretariat.core.structs import Struct
from secretariat.core.text_normalization import normalize
from secretariat.features.member_import.club_columns import COLUMN_ROLE_LABELS, COMPANY_KEYS, DETAIL_ROLES, ColumnRole
from secretariat.features.member_import.column_mapping import MemberColumnMapping
from secretariat.features.member_import.column_questions import answer_figure
from secretariat.features.member_import.commands import MemberImportSource
from secretariat.features.member_import.list_kinds import ListKind
from secretariat.features.members.fields.importable_fields import (
    BY_KEY,
    FIELDS,
    KEPT_AS_EXTRA,
    MEMBERSHIP,
    OFFERED_CONTACTS,
)
from secretariat.formats.table_reader import ParsedTable
from secretariat.importing.fields import ColumnMatch
from secretariat.importing.ui.column_review import ColumnReview, FieldChoice
from secretariat.importing.ui.encoding_field import EncodingField
from secretariat.ui.widgets.basic_controls import column, fill_layout, label, row
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.result_strip import ResultStrip

_SAMPLE_ROWS = 50
_KEYS_BY_ROLE = {role: f"role:{role}" for role in ColumnRole}
_ROLES_BY_KEY = {key: role for role, key in _KEYS_BY_ROLE.items()}
_CHARTER_PREFIX = "charter:"
_NEW_CHARTER_KEY = "new_charter"
_ORGANISATION_ROLES = (
    ColumnRole.PAYMENT,
    ColumnRole.AMOUNT_DUE,
    ColumnRole.INSTALMENT,
    ColumnRole.BALANCE,
    ColumnRole.PRICE,
    ColumnRole.DISCOUNT,
    ColumnRole.DEDUCTION,
    ColumnRole.SUBTOTAL,
    ColumnRole.GIFT,
    ColumnRole.INCLUDED_GIFT,
    ColumnRole.PAID_MARK,
    *DETAIL_ROLES,
    ColumnRole.PAYER,
    ColumnRole.REFERENCE,
    ColumnRole.SEASON,
    ColumnRole.SUBJECT,
    ColumnRole.INFORMATION,
)
_DELIMITERS = (";", ",", "\t", "|")


class ListReadOptions(Struct, frozen=True, kw_only=True):
    """Say how to read a file, as ``MemberImportService.read_source`` takes it. What is None is detected."""

    encoding: str | None = None
    delimiter: str | None = None
    sheet: str | None = None
    has_header: bool | None = None
    joins_sheets: bool = False


def _build_custom_key(name: str) -> str:
    """Return the key of a custom field in the list of choices, which cannot be that of a field or a role."""
    return f"own:{name}"


def _build_charter_key(title: str) -> str:
    return f"{_CHARTER_PREFIX}{title}"


def _build_charter_choices(source: MemberImportSource) -> list[FieldChoice]:
    """Build the group of the charters, including those that the mapping would create; none if they are off."""
    if source.charters is None:
        return []
    titles = dict.fromkeys((*source.charters.titles, *source.mapping.charter_columns.values()))
    return [
        FieldChoice(None, _("Charters")),
        *(FieldChoice(_build_charter_key(title), _("Signature of “{title}”", title=title)) for title in titles),
        FieldChoice(_NEW_CHARTER_KEY, _("Signature of a new charter")),
    ]


def _build_field_choices(
    keys: Sequence[str], custom_names: Sequence[str], member_kind: MemberKind
) -> list[FieldChoice]:
    """Build the list of fields by group, custom fields first, with as many contacts as ``keys`` need."""
    contacts = max([OFFERED_CONTACTS, *(BY_KEY[key].number for key in keys if key)])
    choices: list[FieldChoice] = []

    def add(text: str, key: str | None) -> None:
        choices.append(FieldChoice(key, text))

    add(_("New custom field"), KEPT_AS_EXTRA)
    for role, title in COLUMN_ROLE_LABELS.items():
        if member_kind.has_persons or role in _ORGANISATION_ROLES:
            add(_(title), _KEYS_BY_ROLE[role])

    if custom_names:
        add(_("Custom fields"), None)
    for name in custom_names:
        add(name, _build_custom_key(name))

    group = ""
    for field in FIELDS:
        if field.number > contacts or field.key == KEPT_AS_EXTRA:
            continue
        if field.key in COMPANY_KEYS and not member_kind.has_organisations:
            continue

        title = _(field.group, number=field.number) if field.number else _(field.group)
        if field.group is MEMBERSHIP and not member_kind.has_organisations:
            title = pgettext("of a person", "Membership")
        if title != group:
            group = title
            add(title, None)
        add(_("Rate") if field.key == "category" and not member_kind.has_organisations else field.label, field.key)
    return choices


class ImportColumnsStep(QWidget):
    """Show the review of the columns, with the options for parsing the file."""

    mapping_changed = Signal()
    read_options_changed = Signal()

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._source: MemberImportSource | None = None
        self._mapping = MemberColumnMapping(keys=())

        self.hint = ResultStrip("info")
        self.encoding = EncodingField()
        self.delimiter = ComboField()
        self.delimiter.setMinimumContentsLength(12)
        self.worksheet = ComboField()
        self.has_header = QCheckBox(_("The first row contains headers"))
        self._labels = {
            self.delimiter: label(_("Separator"), "small"),
            self.worksheet: label(_("Worksheet"), "small"),
        }
        for combo, name in self._labels.items():
            name.setBuddy(combo)
            combo.setAccessibleName(name.text())
            combo.activated.connect(self.read_options_changed)
            name.hide()
            combo.hide()
        self.encoding.activated.connect(self.read_options_changed)
        self.has_header.clicked.connect(self.read_options_changed)

        self.review = ColumnReview()
        self.review.field_chosen.connect(self._on_field_chosen)

        layout = column(spacing=10, margins=(0, 8, 0, 0))
        self.setLayout(layout)
        layout.addLayout(
            row(
                self.has_header,
                8,
                self.encoding,
                8,
                self._labels[self.delimiter],
                self.delimiter,
                8,
                self._labels[self.worksheet],
                self.worksheet,
                None,
            )
        )
        fill_layout(layout, self.hint, (self.review, 1))

    def show_source(self, source: MemberImportSource) -> None:
        """Show the sample rows, column mapping and parsing options of a file that was just read."""
        self._source = source
        table = source.table
        self._mapping = source.mapping

        self.review.set_table(
            table.headers,
            [sample.cells for sample in islice(table.rows, _SAMPLE_ROWS)],
            _build_field_choices(self._mapping.keys, source.custom_fields, source.member_kind)
            + _build_charter_choices(source),
            [
                ColumnMatch(self._compute_combo_key(position), is_sure=position not in self._mapping.unsure)
                for position in range(len(table.headers))
            ],
        )
        self._show_read_options(table)

        notes = [*table.warnings]
        if source.was_imported:
            notes.insert(0, _("This file was already imported. Your changes will be kept."))
        elif source.mapping.is_remembered:
            notes.insert(0, _("Your choice of columns from the last import is used again."))
        self.hint.set_result("info", notes[0] if notes else "", " ".join(notes[1:]))

    def _show_read_options(self, table: ParsedTable) -> None:
        delimiters = dict.fromkeys((table.delimiter, *_DELIMITERS)) if table.delimiter else {}
        self.encoding.show_encoding(table.encoding)
        self.delimiter.set_options([(sign, _format_delimiter(sign)) for sign in delimiters])
        self.delimiter.set_value(table.delimiter)
        self.worksheet.set_options([(name, name) for name in table.sheets])
        self.worksheet.set_value(table.sheet)

        visibility = {
            self.delimiter: bool(delimiters),
            self.worksheet: len(table.sheets) > 1,
        }
        for combo, is_shown in visibility.items():
            self._labels[combo].setVisible(is_shown)
            combo.setVisible(is_shown)
        self.has_header.setChecked(table.has_header)
        self.has_header.setVisible(table.format != "vcard")

    def read_options(self) -> ListReadOptions:
        """Return the chosen encoding, delimiter, worksheet and header flag."""
        return ListReadOptions(
            encoding=self.encoding.value() or None,
            delimiter=self.delimiter.value() or None,
            sheet=self.worksheet.value() or None,
            has_header=self.has_header.isChecked(),
        )

    def mapping(self) -> MemberColumnMapping:
        """Return the current mapping of columns to member fields."""
        return self._mapping

    def set_records_dues(self, is_wanted: bool) -> None:
        """Set whether dues marked as paid in the file become payments, or are only kept as text."""
        self._mapping = replace(self._mapping, records_dues=is_wanted)

    def answer_column(self, position: int, key: str) -> None:
        """Give a column the meaning that was chosen in the preview."""
        assert self._source is not None
        self._mapping = answer_figure(self._source.table.headers, self._mapping, position, key)
        self._show_chosen_fields()

    def set_kind(self, kind: ListKind | None) -> None:
        self._mapping = replace(self._mapping, chosen_kind=kind)

    def take_focus(self) -> None:
        self.review.take_focus()

    def _on_field_chosen(self, position: int) -> None:
        assert self._source is not None
        key = self.review.keys()[position]
        if key == self._compute_combo_key(position):
            return

        custom_names = {_build_custom_key(name): name for name in self._custom_field_names}
        if key in _ROLES_BY_KEY:
            self._mapping = self._mapping.with_column(position, KEPT_AS_EXTRA, role=_ROLES_BY_KEY[key])
        elif key.startswith(_CHARTER_PREFIX):
            self._mapping = self._mapping.with_charter(position, key.removeprefix(_CHARTER_PREFIX))
        elif key == _NEW_CHARTER_KEY and self._source.charters is not None:
            title = self._source.charters.propose_title(self._source.table.headers[position])
            self._mapping = self._mapping.with_charter(position, title)
        elif key in custom_names:
            self._mapping = self._mapping.with_column(position, KEPT_AS_EXTRA, custom_names[key])
        else:
            self._mapping = self._mapping.with_column(position, key)

        self._show_chosen_fields()
        self.mapping_changed.emit()

    def _show_chosen_fields(self) -> None:
        self.review.set_keys([self._compute_combo_key(position) for position in range(len(self._mapping.keys))])

    @property
    def _custom_field_names(self) -> tuple[str, ...]:
        return self._source.custom_fields if self._source is not None else ()

    def _compute_combo_key(self, position: int) -> str:
        """Return the key to select for a column. An extra column selects the custom field of the same name."""
        key = self._mapping.keys[position]
        if self._source is None:
            return key

        if charter_title := self._mapping.charter_columns.get(position):
            is_offered = any(
                choice.key == _build_charter_key(charter_title) for choice in _build_charter_choices(self._source)
            )
            return _build_charter_key(charter_title) if is_offered else _NEW_CHARTER_KEY
        if key != KEPT_AS_EXTRA:
            return key

        if position in self._mapping.roles:
            return _KEYS_BY_ROLE[self._mapping.roles[position]]

        title = normalize(self._mapping.get_extra_field_name(self._source.table, position))
        return next((_build_custom_key(name) for name in self._custom_field_names if normalize(name) == title), key)

    def format_counts(self) -> str:
        """Format the numbers of lines and mapped columns, as in « 184 lignes, 12 colonnes importées »."""
        lines = len(self._source.table.rows) if self._source is not None else 0
        mapped_count = sum(1 for key in self._mapping.keys if key) + len(self._mapping.charter_columns)
        return _(
            "{lines}, {columns}",
            lines=ngettext("{count} line", "{count} lines", lines),
            columns=ngettext("{count} column imported", "{count} columns imported", mapped_count),
        )


def _format_delimiter(sign: str) -> str:
    return {";": _("semicolon ;"), ",": _("comma ,"), "\t": _("tab"), "|": _("bar |")}.get(sign, sign)
