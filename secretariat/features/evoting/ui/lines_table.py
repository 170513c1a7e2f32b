"""Show the lines of a vote file, under lists that give each column its meaning."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from functools import partial
from itertools import islice
from typing import NamedTuple

from PySide6.QtCore import QEvent, QObject, Qt, Signal
from PySide6.QtGui import QFontMetrics, QKeyEvent, QResizeEvent
from PySide6.QtWidgets import QAbstractItemView, QLabel, QWidget

from secretariat.core.i18n import _
from secretariat.core.tones import ForegroundColour
from secretariat.features.evoting.rules.ballot_lines import UNRESOLVED_BALLOT_STATUSES, BallotLine, BallotStatus
from secretariat.features.evoting.rules.column_meanings import COLUMN_ROLE_VALUES, VoteColumnRole, build_column_options
from secretariat.features.evoting.rules.import_context import VoteImportContext
from secretariat.features.evoting.rules.import_preview import VoteImportPreview
from secretariat.features.evoting.ui.line_texts import (
    BallotCellStyle,
    build_line_headings,
    format_answer_cell,
    format_vote_time,
    format_voter_name,
    strip_common_prefix,
)
from secretariat.formats.table_types import VoteFile, get_column_title
from secretariat.ui import theme
from secretariat.ui.widgets.basic_controls import (
    divider_line,
    label,
)
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.form_to_command import is_submit_key
from secretariat.ui.widgets.layout_containers import CardPanel
from secretariat.ui.widgets.tab_key_navigation import set_tab_order
from secretariat.ui.widgets.table_column import TableColumn
from secretariat.ui.widgets.table_model import RowTableModel
from secretariat.ui.widgets.table_view import RowTableView

_IDENTITY_WIDTH = 140

_MAX_COLUMN_WIDTH = 260

_MAX_COMBO_WIDTH = 170

_TEXT_PADDING = 16

_ICON_PADDING = 38

_ARROW_PADDING = 36

_SAMPLE = 500  # Number of lines measured for column widths.


class _ColumnWidths(NamedTuple):
    """Hold the widths, at 100 % zoom, that fit all the texts of a column and nine texts in ten."""

    all_texts: int
    most_texts: int


class _ColumnSpan(NamedTuple):
    left: int
    width: int


class _Table(RowTableView):
    voter_search_requested = Signal()

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.key() == Qt.Key.Key_F and not event.modifiers() & Qt.KeyboardModifier.ControlModifier:
            self.voter_search_requested.emit()
        elif is_submit_key(event):
            event.ignore()
        else:
            super().keyPressEvent(event)


class BallotLinesTable(CardPanel):
    """Show a vote file's lines. ``column_mapped`` carries a column's index and its chosen meaning."""

    column_mapped = Signal(int, str)

    def __init__(self) -> None:
        super().__init__(margins=(1,), spacing=0)
        self._file: VoteFile | None = None
        self._shape: object = None  # what the table's columns were built for
        self._visible_columns: list[int] = []
        self._group_headings: dict[int, str] = {}
        self._column_titles: dict[int, str] = {}
        self._import_context: VoteImportContext

        self.model = RowTableModel((), group=lambda ballot: (ballot.status, self._group_headings.get(ballot.id, "")))
        self.table = _Table(self.model, row_height=32, lead=14, name=_("Lines of the file"))
        self.table.setSelectionMode(QAbstractItemView.SelectionMode.SingleSelection)
        self.table.horizontalHeader().hide()
        self.table.horizontalHeader().sectionResized.connect(self._lay_out)
        self.table.horizontalScrollBar().valueChanged.connect(self._lay_out)

        self._heads = QWidget()
        self._voter_heading = label(_("Voter recognised"), "caption")
        self._votes_heading = label(_("Votes"), "caption")
        for heading in (self._voter_heading, self._votes_heading):
            heading.setParent(self._heads)
        self._votes_heading.setAlignment(Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter)
        self.combos: list[ComboField] = []
        self._headers: list[QLabel] = []
        self.add(self._heads, divider_line(), (self.table, 1))

    def show_preview(
        self, preview: VoteImportPreview, import_context: VoteImportContext, unread: Collection[int]
    ) -> None:
        """Show the file's lines with the mapped columns and the unmapped ones listed in ``unread``."""
        file = preview.table
        meanings = preview.columns.meanings
        assert file is not None
        self._import_context = import_context
        self._group_headings = build_line_headings(preview)

        if file is not self._file:
            self._build_headers(file)

        # Times come last, so that they scroll out of view first.
        self._visible_columns = [
            index for index, meaning in enumerate(meanings) if meaning != VoteColumnRole.UNREAD or index in unread
        ]
        self._visible_columns.sort(key=lambda index: meanings[index] == VoteColumnRole.TIME)
        options = build_column_options(import_context.polls, is_short=True)
        for index, combo in enumerate(self.combos):
            combo.set_options(options)
            combo.set_value(meanings[index])
            combo.setVisible(index in self._visible_columns)
            self._headers[index].setVisible(index in self._visible_columns)

        shape = (file.name, meanings, self._visible_columns)
        if shape != self._shape:
            self._shape = shape
            self._rebuild_columns(file, meanings, preview.lines)
        self.model.replace(preview.lines)
        self._lay_out()

    def _rebuild_columns(self, file: VoteFile, meanings: Sequence[str], lines: Sequence[BallotLine]) -> None:
        self.model.replace(())
        self._name_columns(file, [index for index in self._visible_columns if _is_answer(meanings[index])])
        file_columns = [self._build_file_column(file, index, meanings[index], lines) for index in self._visible_columns]
        columns = (self._build_voter_column(lines), _build_votes_column(), *file_columns)

        set_tab_order(self, (self.table, *(self.combos[index] for index in self._visible_columns)))
        self.model.set_columns(columns)
        self.table.column_layout.set_columns(columns)
        self.table.column_layout.reset()

    def _build_headers(self, file: VoteFile) -> None:
        self.model.replace(())
        for old in (*self.combos, *self._headers):
            old.hide()
            old.deleteLater()

        self._file = file
        self._shape = None
        self.combos = []
        self._headers = []

        for index in range(len(file.headers)):
            combo = ComboField(parent=self._heads)
            combo.setAccessibleName(_("Column: {name}", name=get_column_title(file, index)))
            combo.activated.connect(partial(self._on_meaning_chosen, index))
            combo.installEventFilter(self)
            self.combos.append(combo)
            combo.setProperty("tight", True)

            heading = label("", "caption")
            heading.setParent(self._heads)
            heading.setAlignment(Qt.AlignmentFlag.AlignBottom)
            heading.setToolTip(get_column_title(file, index))
            self._headers.append(heading)

    def _name_columns(self, file: VoteFile, answers: Sequence[int]) -> None:
        """Set the column headings, dropping the prefix common to the questions."""
        self._column_titles = {index: get_column_title(file, index) for index in self._visible_columns}
        short_titles = strip_common_prefix([get_column_title(file, index) for index in answers])
        self._column_titles.update(zip(answers, short_titles, strict=True))

    def _on_meaning_chosen(self, index: int, _index: int) -> None:
        self.column_mapped.emit(index, self.combos[index].value())

    def _build_voter_column(self, lines: Sequence[BallotLine]) -> TableColumn:
        names = (format_voter_name(ballot, self._import_context) for ballot in lines)
        widths = _measure_widths(names, _ICON_PADDING + 6, least=130)
        return TableColumn(
            key="voter",
            title=lambda: _("Voter recognised"),
            kind="icon_text",
            width=widths.all_texts,
            min_width=widths.most_texts,
            stretch=1,
            text=lambda ballot: format_voter_name(ballot, self._import_context),
            is_sortable=False,
            sign=_get_icon,
            tone=_get_tone,
        )

    def _build_file_column(self, file: VoteFile, index: int, meaning: str, lines: Sequence[BallotLine]) -> TableColumn:
        """Build the table's column for one of the file's, at least as wide as the text of its combo box."""
        make_column = partial(
            TableColumn, key=str(index), title=lambda: get_column_title(file, index), is_sortable=False
        )
        combo_widths = _measure_widths([self.combos[index].currentText()], _ARROW_PADDING)
        combo_width = min(combo_widths.all_texts, _MAX_COMBO_WIDTH)

        if _is_answer(meaning):

            def describe_answer(ballot: BallotLine) -> BallotCellStyle:
                return format_answer_cell(ballot, index, self._import_context)

            widths = _measure_widths((describe_answer(ballot).text for ballot in lines), _ICON_PADDING, combo_width)
            return make_column(
                kind="icon_text",
                width=widths.all_texts,
                text=lambda ballot: describe_answer(ballot).text,
                sign=lambda ballot: describe_answer(ballot).icon,
                tone=lambda ballot: describe_answer(ballot).tone,
            )

        is_time = meaning == VoteColumnRole.TIME
        with_day = len({ballot.at.date() for ballot in lines if ballot.at is not None}) > 1

        def format_cell(ballot: BallotLine) -> str:
            if is_time:
                return format_vote_time(ballot, ballot.cells[index], with_day=with_day)
            return ballot.cells[index]

        widths = _measure_widths(map(format_cell, lines), _TEXT_PADDING, combo_width)
        # The voter is shown anyway, so addresses shrink first.
        min_width = min(widths.most_texts, max(_IDENTITY_WIDTH, combo_width))
        return make_column(
            kind="muted", width=widths.all_texts, min_width=min_width, stretch=0 if is_time else 1, text=format_cell
        )

    def _lay_out(self, *_changed: object) -> None:
        """Align each combo box with its column, following horizontal scrolling."""
        header = self.table.horizontalHeader()
        # The voter's and the votes' columns come before the file's.
        if not self.combos or header.count() != len(self._visible_columns) + 2:
            return

        voter_span, votes_span, *file_spans = (
            _ColumnSpan(header.sectionViewportPosition(section), header.sectionSize(section))
            for section in range(header.count())
        )
        column_spans = dict(zip(self._visible_columns, file_spans, strict=True))

        metrics = QFontMetrics(theme.current().font("caption"))
        has_long_heading = any(
            metrics.horizontalAdvance(self._column_titles[index]) > span.width - 8
            for index, span in column_spans.items()
        )
        line_count = 2 if has_long_heading else 1
        top = metrics.lineSpacing() * line_count + 6
        height = self.combos[0].sizeHint().height()
        self._heads.setFixedHeight(top + height + 4)

        self._voter_heading.setGeometry(voter_span.left + 14, top, voter_span.width - 16, height)
        self._votes_heading.setGeometry(votes_span.left, top, votes_span.width - 8, height)
        for index, (left, width) in column_spans.items():
            self._headers[index].setText(_wrap_to_two_lines(self._column_titles[index], metrics, width - 8))
            self._headers[index].setGeometry(left + 4, 2, width - 6, top - 4)
            self.combos[index].setGeometry(left, top, width - 4, height)

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Lay out the table and its combo boxes again."""
        super().resizeEvent(event)
        self._lay_out()

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Scroll the table sideways to reveal the combo box that gains the focus."""
        if event.type() == QEvent.Type.FocusIn and isinstance(watched, ComboField):
            bar = self.table.horizontalScrollBar()
            viewport_width = self.table.viewport().width()
            bar.setValue(bar.value() + min(0, watched.x()) + max(0, watched.geometry().right() + 6 - viewport_width))
        return False


def _measure_widths(texts: Iterable[str], padding: int, least: int = 0) -> _ColumnWidths:
    """Measure the first texts of a column. The widths include ``padding`` and are at least ``least``."""
    look = theme.current()
    metrics = QFontMetrics(look.font("body"))
    widths = sorted(metrics.horizontalAdvance(text) for text in islice(texts, _SAMPLE)) or [0]

    def fit(width: int) -> int:
        return max(least, min(width * 100 // look.px(100) + padding, _MAX_COLUMN_WIDTH))

    return _ColumnWidths(all_texts=fit(widths[-1]), most_texts=fit(widths[len(widths) * 9 // 10]))


def _is_answer(meaning: str) -> bool:
    return meaning not in COLUMN_ROLE_VALUES or meaning == VoteColumnRole.ANSWER


def _wrap_to_two_lines(text: str, metrics: QFontMetrics, width: int) -> str:
    """Wrap a text on two lines, eliding the middle because the end is the most informative part."""
    tokens = text.replace(" ?", "\u202f?").split(" ")
    first_lines = (" ".join(tokens[:index]) for index in range(1, len(tokens) + 1))
    count = max(1, sum(metrics.horizontalAdvance(line) <= width for line in first_lines))
    parts = filter(None, (" ".join(tokens[:count]), " ".join(tokens[count:])))
    return "\n".join(metrics.elidedText(part, Qt.TextElideMode.ElideMiddle, width) for part in parts)


def _get_icon(ballot: BallotLine) -> str:
    if ballot.status is BallotStatus.COUNTED:
        return "check"
    return "alert" if ballot.status in UNRESOLVED_BALLOT_STATUSES else "minus"


def _get_tone(ballot: BallotLine) -> ForegroundColour:
    if ballot.status is BallotStatus.COUNTED:
        return "text"
    return "warn" if ballot.status in UNRESOLVED_BALLOT_STATUSES else "text2"


def _build_votes_column() -> TableColumn:
    return TableColumn(
        key="votes",
        title=lambda: _("Votes"),
        kind="number",
        width=40,
        is_sortable=False,
        text=lambda ballot: str(ballot.votes) if ballot.status is BallotStatus.COUNTED else "",
    )
