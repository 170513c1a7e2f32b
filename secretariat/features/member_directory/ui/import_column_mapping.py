"""Provide the import step that previews the file and maps each column to a member field."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace
from typing import Any

from PySide6.QtCore import QAbstractTableModel, QModelIndex, QPersistentModelIndex, Qt, Signal
from PySide6.QtGui import QPainter
from PySide6.QtWidgets import (
    QAbstractItemView,
    QCheckBox,
    QComboBox,
    QHeaderView,
    QScrollArea,
    QStyle,
    QStyledItemDelegate,
    QStyleOptionComboBox,
    QStyleOptionViewItem,
    QStylePainter,
    QTableView,
    QWidget,
)

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.member_kind import MemberKind
from secretariat.core.text_normalization import normalize
from secretariat.features.members.importing.club_columns import COLUMN_ROLE_LABELS, COMPANY_KEYS, ColumnRole
from secretariat.features.members.importing.column_mapping import MemberColumnMapping, get_column_title
from secretariat.features.members.importing.importable_fields import (
    BY_KEY,
    FIELDS,
    KEPT_AS_EXTRA,
    MEMBERSHIP,
    OFFERED_CONTACTS,
)
from secretariat.features.members.importing.rows import MemberImportSource
from secretariat.formats.table_reader import ParsedTable
from secretariat.ui import theme
from secretariat.ui.widgets.basic_controls import clear_layout, column, fill_layout, label, row, show_added_widgets
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField
from secretariat.ui.widgets.layout_containers import Panel
from secretariat.ui.widgets.notice_and_footer_bars import ResultStrip
from secretariat.ui.widgets.text_list import TextListModel

SHOWN_ROWS = 20
_COLUMN_WIDTH = 190
_CUSTOM_PREFIX = "own:"  # followed by the title of a custom field
_ROLE_PREFIX = "role:"
_ENCODINGS = ("utf-8", "cp1252", "cp850", "utf-16")
_DELIMITERS = (";", ",", "\t", "|")


class _FieldChoices(TextListModel):
    """Hold field labels, with their keys under ``UserRole``. A row without a key is a heading."""

    def __init__(self, parent: QWidget, rows: Sequence[tuple[str, str | None]] = ()) -> None:
        super().__init__(parent)
        self._keys = [key for _text, key in rows]
        self.set_texts([text for text, _key in rows], {number for number, key in enumerate(self._keys) if key is None})

    def data(self, index: QModelIndex | QPersistentModelIndex, role: int = Qt.ItemDataRole.DisplayRole) -> Any:
        if role == Qt.ItemDataRole.UserRole and index.isValid():
            return self._keys[index.row()]
        return super().data(index, role)


class ImportTargetFieldCombo(QComboBox):
    """Choose the member field of one imported column. All combos share one model."""

    def __init__(self, choices: _FieldChoices, name: str, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.setModel(choices)
        self.setMaxVisibleItems(18)
        self.setAccessibleName(name)
        self.setSizeAdjustPolicy(QComboBox.SizeAdjustPolicy.AdjustToMinimumContentsLengthWithIcon)
        self.setMinimumContentsLength(6)
        self.view().setMinimumWidth(theme.current().px(300))

    def key(self) -> str:
        return self.currentData(Qt.ItemDataRole.UserRole) or ""

    def choose(self, key: str) -> None:
        """Select the field with this key without emitting signals."""
        self.blockSignals(True)
        self.setCurrentIndex(max(self.findData(key), 0))
        self.blockSignals(False)

    def wheelEvent(self, event: Any) -> None:
        event.ignore()

    def paintEvent(self, event: Any) -> None:
        """Paint the combo box with its text elided to fit."""
        option = QStyleOptionComboBox()
        self.initStyleOption(option)
        part = QStyle.SubControl.SC_ComboBoxEditField
        available_width = self.style().subControlRect(QStyle.ComplexControl.CC_ComboBox, option, part, self).width()
        option.currentText = self.fontMetrics().elidedText(
            option.currentText, Qt.TextElideMode.ElideRight, available_width
        )
        painter = QStylePainter(self)
        painter.drawComplexControl(QStyle.ComplexControl.CC_ComboBox, option)
        painter.drawControl(QStyle.ControlElement.CE_ComboBoxLabel, option)
        painter.end()


def _build_field_choices(
    parent: QWidget, keys: Sequence[str], custom_names: Sequence[str], member_kind: MemberKind
) -> _FieldChoices:
    """Build the list of fields by group, custom fields first, with as many contacts as ``keys`` need."""
    contacts = max([OFFERED_CONTACTS, *(BY_KEY[key].number for key in keys if key)])
    rows: list[tuple[str, str | None]] = []

    def add(text: str, key: str | None) -> None:
        rows.append((text, key))

    add(_("— not imported —"), "")
    add(_("New field, called like the column"), KEPT_AS_EXTRA)
    for role, title in COLUMN_ROLE_LABELS.items():
        if member_kind.has_persons or role is ColumnRole.PAYMENT:
            add(_(title), _ROLE_PREFIX + role)
    if custom_names:
        add(_("Fields of the association"), None)
    for name in custom_names:
        add(name, _CUSTOM_PREFIX + name)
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
    return _FieldChoices(parent, rows)


class _SampleRowsModel(QAbstractTableModel):
    """Expose the first rows of the file, unconverted."""

    def __init__(self, parent: QWidget) -> None:
        super().__init__(parent)
        self._table: ParsedTable | None = None

    def show_table(self, table: ParsedTable) -> None:
        self.beginResetModel()
        self._table = table
        self.endResetModel()

    def rowCount(self, parent: QModelIndex | QPersistentModelIndex = QModelIndex()) -> int:
        return 0 if self._table is None or parent.isValid() else min(len(self._table.rows), SHOWN_ROWS)

    def columnCount(self, parent: QModelIndex | QPersistentModelIndex = QModelIndex()) -> int:
        return 0 if self._table is None or parent.isValid() else len(self._table.headers)

    def data(self, index: QModelIndex | QPersistentModelIndex, role: int = Qt.ItemDataRole.DisplayRole) -> Any:
        if self._table is None or role not in (Qt.ItemDataRole.DisplayRole, Qt.ItemDataRole.ToolTipRole):
            return None
        return self._table.rows[index.row()].cells[index.column()].replace("\n", " ")

    def headerData(self, section: int, orientation: Qt.Orientation, role: int = Qt.ItemDataRole.DisplayRole) -> Any:
        if self._table is None:
            return None
        if role == Qt.ItemDataRole.TextAlignmentRole:
            return int(Qt.AlignmentFlag.AlignLeft | Qt.AlignmentFlag.AlignVCenter)
        if role != Qt.ItemDataRole.DisplayRole or orientation is Qt.Orientation.Vertical:
            return None
        return get_column_title(self._table, section)


class _SampleCellDelegate(QStyledItemDelegate):
    """Paint cells aligned with their headers, with a thin line below each row."""

    def paint(
        self, painter: QPainter, option: QStyleOptionViewItem, index: QModelIndex | QPersistentModelIndex
    ) -> None:
        rect = option.rect
        painter.setPen(theme.current().color("border"))
        painter.drawLine(rect.bottomLeft(), rect.bottomRight())
        rect.adjust(5, 0, -5, -1)
        super().paint(painter, option, index)


class ImportColumnMappingStep(QWidget):
    """Show sample rows, a field selector per column, and the options for parsing the file."""

    mapping_changed = Signal()
    read_options_changed = Signal()

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._source: MemberImportSource | None = None
        self._mapping = MemberColumnMapping(keys=())
        self._combos: list[ImportTargetFieldCombo] = []
        self._options = _FieldChoices(self)
        self._payment_columns: Collection[int] = ()
        self.hint = ResultStrip("info")
        self.encoding = ComboField()
        self.encoding.setMinimumContentsLength(12)
        self.delimiter = ComboField()
        self.delimiter.setMinimumContentsLength(12)
        self.worksheet = ComboField()
        self.has_header = QCheckBox(_("The first line holds the titles"))
        self._labels = (label(_("Characters"), "small"), label(_("Separator"), "small"), label(_("Worksheet"), "small"))
        for name, combo in zip(self._labels, (self.encoding, self.delimiter, self.worksheet), strict=True):
            name.setBuddy(combo)
            combo.setAccessibleName(name.text())
            combo.activated.connect(self.read_options_changed)
            name.hide()
            combo.hide()
        self.has_header.clicked.connect(self.read_options_changed)
        self.sample = _SampleRowsModel(self)
        self.view = QTableView()
        self._configure_view()
        self._fields = Panel("surface", margins=(0,))
        self._field_row = row(spacing=0)
        self._fields.add(self._field_row)
        self._strip = QScrollArea()
        self._strip.setWidget(self._fields)
        self._strip.setFrameShape(QScrollArea.Shape.NoFrame)
        self._strip.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self._strip.setVerticalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self._strip.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        self.view.horizontalScrollBar().valueChanged.connect(self._strip.horizontalScrollBar().setValue)
        self._strip.horizontalScrollBar().valueChanged.connect(self.view.horizontalScrollBar().setValue)
        layout = column(spacing=10, margins=(0, 8, 0, 0))
        self.setLayout(layout)
        layout.addLayout(
            row(
                self.has_header,
                8,
                self._labels[0],
                self.encoding,
                8,
                self._labels[1],
                self.delimiter,
                8,
                self._labels[2],
                self.worksheet,
                None,
            )
        )
        fill_layout(layout, self.hint, self._strip, (self.view, 1))

    def _configure_view(self) -> None:
        view = self.view
        view.setModel(self.sample)
        view.setItemDelegate(_SampleCellDelegate(view))
        view.setAccessibleName(_("First rows of the file"))
        view.setSelectionMode(QAbstractItemView.SelectionMode.NoSelection)
        view.setWordWrap(False)
        view.setShowGrid(False)
        view.setTabKeyNavigation(False)
        view.setHorizontalScrollMode(QAbstractItemView.ScrollMode.ScrollPerPixel)
        view.horizontalHeader().setSectionResizeMode(QHeaderView.ResizeMode.Fixed)
        view.horizontalHeader().setHighlightSections(False)
        view.verticalHeader().hide()
        corner = Panel("surface", margins=(0,))
        view.setCornerWidget(corner)

    def show_source(self, source: MemberImportSource) -> None:
        """Show the sample rows, column mapping and parsing options of a file that was just read."""
        self._source, table = source, source.table
        self._mapping, self._payment_columns = source.mapping, ()
        self.sample.show_table(table)
        current_theme = theme.current()
        self.view.horizontalHeader().setDefaultSectionSize(current_theme.px(_COLUMN_WIDTH))
        self.view.verticalHeader().setDefaultSectionSize(current_theme.px(32))
        self._make_combos(table)
        self._show_read_options(table)
        notes = [*table.warnings]
        if source.was_imported:
            notes.insert(0, _("This file was already imported. Your changes will be kept."))
        elif source.mapping.is_remembered:
            notes.insert(0, _("Your choice of columns from the last import is used again."))
        self.hint.set_result("info", notes[0] if notes else "", " ".join(notes[1:]))

    def _make_combos(self, table: ParsedTable) -> None:
        clear_layout(self._field_row)
        current_theme = theme.current()
        self._combos = []
        self._options.deleteLater()
        assert self._source is not None
        self._options = _build_field_choices(
            self, self._mapping.keys, self._custom_field_names, self._source.member_kind
        )
        for position in range(len(table.headers)):
            combo = ImportTargetFieldCombo(
                self._options, _("Field of the column “{column}”", column=get_column_title(table, position))
            )
            combo.setFixedWidth(current_theme.px(_COLUMN_WIDTH) - 8)
            combo.choose(self._compute_combo_key(position))
            combo.activated.connect(lambda _index, column_index=position: self._on_field_chosen(column_index))
            self._combos.append(combo)
            fill_layout(self._field_row, combo, 8)
        self._field_row.addSpacing(current_theme.px(24))
        show_added_widgets(self._field_row)
        self._fields.adjustSize()
        self._strip.setFixedHeight(self._fields.sizeHint().height() + 2)

    def _show_read_options(self, table: ParsedTable) -> None:
        encodings = dict.fromkeys((table.encoding, *_ENCODINGS)) if table.encoding else {}
        delimiters = dict.fromkeys((table.delimiter, *_DELIMITERS)) if table.delimiter else {}
        self.encoding.set_options([(name, _encoding_label(name)) for name in encodings])
        self.encoding.set_value(table.encoding)
        self.delimiter.set_options([(sign, _delimiter_label(sign)) for sign in delimiters])
        self.delimiter.set_value(table.delimiter)
        self.worksheet.set_options([(name, name) for name in table.sheets])
        self.worksheet.set_value(table.sheet)
        visibility = (bool(encodings), bool(delimiters), len(table.sheets) > 1)
        for name, combo, is_shown in zip(
            self._labels, (self.encoding, self.delimiter, self.worksheet), visibility, strict=True
        ):
            name.setVisible(is_shown)
            combo.setVisible(is_shown)
        self.has_header.setChecked(table.has_header)
        self.has_header.setVisible(table.format != "vcard")

    def read_options(self) -> dict[str, Any]:
        """Return the chosen encoding, delimiter, worksheet and header flag, as keyword arguments."""
        return {
            "encoding": self.encoding.value() or None,
            "delimiter": self.delimiter.value() or None,
            "sheet": self.worksheet.value() or None,
            "has_header": self.has_header.isChecked(),
        }

    def mapping(self) -> MemberColumnMapping:
        """Return the current mapping of columns to member fields."""
        return self._mapping

    def set_records_dues(self, is_wanted: bool) -> None:
        """Set whether dues marked as paid in the file become payments, or are only kept as text."""
        self._mapping = replace(self._mapping, records_dues=is_wanted)

    def take_focus(self) -> None:
        """Focus the field selector of the first column."""
        if self._combos:
            self._combos[0].setFocus()

    def _on_field_chosen(self, position: int) -> None:
        assert self._source is not None
        key = self._combos[position].key()
        if key == self._compute_combo_key(position):
            return
        if key.startswith(_ROLE_PREFIX):
            role = ColumnRole(key.removeprefix(_ROLE_PREFIX))
            self._mapping = self._mapping.with_column(position, KEPT_AS_EXTRA, role=role)
        elif key.startswith(_CUSTOM_PREFIX):
            self._mapping = self._mapping.with_column(position, KEPT_AS_EXTRA, key.removeprefix(_CUSTOM_PREFIX))
        else:
            self._mapping = self._mapping.with_column(position, key)
            if key == KEPT_AS_EXTRA and position in self._payment_columns:  # a named field is not read as a payment
                title = self._mapping.get_extra_field_name(self._source.table, position)
                self._mapping = self._mapping.with_column(position, key, title)
        self._show_chosen_fields()
        self.mapping_changed.emit()

    def show_payment_columns(self, positions: Collection[int]) -> None:
        """Show which columns were found to hold payments."""
        self._payment_columns = positions
        self._show_chosen_fields()

    def _show_chosen_fields(self) -> None:
        for index, combo in enumerate(self._combos):
            combo.choose(self._compute_combo_key(index))

    @property
    def _custom_field_names(self) -> tuple[str, ...]:
        return self._source.custom_fields if self._source is not None else ()

    def _compute_combo_key(self, position: int) -> str:
        """Return the key to select for a column. An extra column selects the custom field of the same name."""
        key = self._mapping.keys[position]
        if key != KEPT_AS_EXTRA or self._source is None:
            return key
        if position in self._mapping.roles or (position in self._payment_columns and position not in self._mapping.own):
            return _ROLE_PREFIX + self._mapping.roles.get(position, ColumnRole.PAYMENT)
        title = normalize(self._mapping.get_extra_field_name(self._source.table, position))
        return next((_CUSTOM_PREFIX + name for name in self._custom_field_names if normalize(name) == title), key)

    def format_counts(self) -> str:
        """Format the numbers of lines and mapped columns, as in « 184 lignes, 12 colonnes importées »."""
        lines = len(self._source.table.rows) if self._source is not None else 0
        mapped_count = sum(1 for key in self._mapping.keys if key)
        return _(
            "{lines}, {columns}",
            lines=ngettext("{count} line", "{count} lines", lines),
            columns=ngettext("{count} column imported", "{count} columns imported", mapped_count),
        )


def _encoding_label(name: str) -> str:
    return {"utf-8": "UTF-8", "utf-8-sig": "UTF-8", "cp1252": "Windows-1252", "cp850": "DOS (cp850)"}.get(
        name, name.upper()
    )


def _delimiter_label(sign: str) -> str:
    return {";": _("semicolon ;"), ",": _("comma ,"), "\t": _("tabulation"), "|": _("bar |")}.get(sign, sign)
