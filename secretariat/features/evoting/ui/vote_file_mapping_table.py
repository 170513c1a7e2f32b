"""Show the lines of a vote file, with a combo box above each column to choose its meaning."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from functools import partial
from itertools import islice

from PySide6.QtCore import QEvent, QObject, Qt, Signal
from PySide6.QtGui import QFontMetrics, QKeyEvent, QResizeEvent
from PySide6.QtWidgets import QAbstractItemView, QLabel, QWidget

from secretariat.core.i18n import _
from secretariat.features.evoting.rules.ballot_parsing_and_validity import (
    UNRESOLVED_BALLOT_STATUSES,
    BallotLine,
    BallotStatus,
)
from secretariat.features.evoting.rules.column_detection import (
    COLUMN_ROLE_VALUES,
    VoteColumnRole,
    build_column_options,
    get_column_title,
)
from secretariat.features.evoting.rules.import_context import VoteImportContext
from secretariat.features.evoting.rules.import_preview import VoteImportPreview
from secretariat.features.evoting.ui import vote_import_text as evoting_text
from secretariat.formats.table_types import VoteFile
from secretariat.ui import theme
from secretariat.ui.widgets.basic_controls import divider_line, label
from secretariat.ui.widgets.form_to_command import is_submit_key
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField
from secretariat.ui.widgets.layout_containers import CardPanel
from secretariat.ui.widgets.tab_key_navigation import set_tab_order
from secretariat.ui.widgets.table_column import TableColumn
from secretariat.ui.widgets.table_model import RowTableModel
from secretariat.ui.widgets.table_view import RowTableView

_IDENTITY_WIDTH = 140
_MAX_COLUMN_WIDTH = 260
_PADDING, _SIGN, _ARROW = 16, 38, 36
_SAMPLE = 500  # Number of lines measured for column widths.
_SIGNS = {BallotStatus.COUNTED: ("check", "text"), **dict.fromkeys(UNRESOLVED_BALLOT_STATUSES, ("alert", "warn"))}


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
        self._shape: object = None
        self._visible_columns: list[int] = []
        self._titles: dict[int, str] = {}
        self._names: dict[int, str] = {}  # Heading of each column.
        self._import_context: VoteImportContext
        self.model = RowTableModel((), group=lambda ballot: (ballot.status, self._titles.get(ballot.id, "")))
        self.table = _Table(self.model, row_height=32, lead=14, name=_("Lines of the file"))
        self.table.setSelectionMode(QAbstractItemView.SelectionMode.SingleSelection)
        self.table.horizontalHeader().hide()
        self.table.horizontalHeader().sectionResized.connect(self._lay_out)
        self.table.horizontalScrollBar().valueChanged.connect(self._lay_out)
        self._heads = QWidget()
        self._fixed_headings = label(_("Voter recognised"), "caption"), label(_("Votes"), "caption")
        for heading in self._fixed_headings:
            heading.setParent(self._heads)
        self._fixed_headings[1].setAlignment(Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter)
        self.combos: list[ComboField] = []
        self._headers: list[QLabel] = []
        self.add(self._heads, divider_line(), (self.table, 1))

    def show_preview(
        self, preview: VoteImportPreview, import_context: VoteImportContext, unread: Collection[int]
    ) -> None:
        """Show the file's lines with the mapped columns and the unmapped ones listed in ``unread``."""
        file, meanings = preview.table, preview.columns.meanings
        assert file is not None
        self._import_context, self._titles = import_context, evoting_text.build_line_headings(preview)
        if file is not self._file:
            self._build_headers(file)
        self._visible_columns = [index for index, meaning in enumerate(meanings) if meaning or index in unread]
        self._visible_columns.sort(
            key=lambda index: meanings[index] == VoteColumnRole.TIME
        )  # Times scroll out of view first.
        options = build_column_options(import_context.polls, is_short=True)
        for index, combo in enumerate(self.combos):
            combo.set_options(options)
            combo.set_value(meanings[index])
            combo.setVisible(index in self._visible_columns)
            self._headers[index].setVisible(index in self._visible_columns)
        shape = (file.name, meanings, self._visible_columns)
        if shape != self._shape:
            self._shape = shape
            self.model.replace(())
            self._name_columns(file, [index for index in self._visible_columns if _is_answer(meanings[index])])
            file_columns = (
                self._build_file_column(file, index, meanings[index], preview.lines) for index in self._visible_columns
            )
            columns = (self._build_voter_column(preview.lines), _build_votes_column(), *file_columns)
            set_tab_order(self, (self.table, *(self.combos[index] for index in self._visible_columns)))
            self.model.set_columns(columns)
            self.table.column_layout.set_columns(columns)
            self.table.column_layout.reset()
        self.model.replace(preview.lines)
        self._lay_out()

    def _build_headers(self, file: VoteFile) -> None:
        self.model.replace(())
        for old in (*self.combos, *self._headers):
            old.hide()
            old.deleteLater()
        self._file, self._shape, self.combos, self._headers = file, None, [], []
        for index in range(len(file.headers)):
            combo = ComboField(parent=self._heads)
            combo.setAccessibleName(_("Column: {name}", name=get_column_title(file, index)))
            combo.activated.connect(partial(self._on_meaning_chosen, index))
            combo.installEventFilter(self)
            self.combos.append(combo)
            combo.setProperty("tight", True)
            self._headers.append(heading := label("", "caption"))
            heading.setParent(self._heads)
            heading.setAlignment(Qt.AlignmentFlag.AlignBottom)
            heading.setToolTip(get_column_title(file, index))

    def _name_columns(self, file: VoteFile, answers: Sequence[int]) -> None:
        """Set the column headings, dropping the prefix common to the questions."""
        self._names = {index: get_column_title(file, index) for index in self._visible_columns}
        self._names |= zip(
            answers, evoting_text.strip_common_prefix([get_column_title(file, index) for index in answers]), strict=True
        )

    def _on_meaning_chosen(self, index: int, _index: int) -> None:
        self.column_mapped.emit(index, self.combos[index].value())

    def _build_voter_column(self, lines: Sequence[BallotLine]) -> TableColumn:
        width, least = _measure_widths(
            (evoting_text.format_voter_name(ballot, self._import_context) for ballot in lines), _SIGN + 6, 130
        )
        return TableColumn(
            key="voter",
            title=lambda: _("Voter recognised"),
            kind="icon_text",
            width=width,
            min_width=least,
            stretch=1,
            text=lambda ballot: evoting_text.format_voter_name(ballot, self._import_context),
            is_sortable=False,
            sign=lambda ballot: _SIGNS.get(ballot.status, ("minus",))[0],
            tone=_get_tone,
        )

    def _build_file_column(self, file: VoteFile, index: int, meaning: str, lines: Sequence[BallotLine]) -> TableColumn:
        make_column = partial(
            TableColumn, key=str(index), title=lambda: get_column_title(file, index), is_sortable=False
        )
        # Fit the combo's text.
        least = combo_width = min(_measure_widths([self.combos[index].currentText()], _ARROW)[0], 170)
        if _is_answer(meaning):

            def get_answer_part(part: int, ballot: BallotLine) -> str:
                return evoting_text.format_answer_cell(ballot, index, self._import_context)[part]

            text, sign, tone = (partial(get_answer_part, part) for part in range(3))
            width = _measure_widths(map(text, lines), _SIGN, least)[0]
            return make_column(kind="icon_text", width=width, text=text, sign=sign, tone=tone)
        with_day = len({ballot.at.date() for ballot in lines if ballot.at is not None}) > 1

        def cell(ballot: BallotLine) -> str:
            return (
                evoting_text.format_vote_time(ballot, ballot.cells[index], with_day=with_day)
                if meaning == VoteColumnRole.TIME
                else ballot.cells[index]
            )

        width, least = _measure_widths(map(cell, lines), _PADDING, least)
        least = min(least, max(_IDENTITY_WIDTH, combo_width))  # The voter is shown anyway, so addresses shrink first.
        return make_column(
            kind="muted", width=width, min_width=least, stretch=int(meaning != VoteColumnRole.TIME), text=cell
        )

    def _lay_out(self, *_changed: object) -> None:
        """Align each combo box with its column, following horizontal scrolling."""
        header = self.table.horizontalHeader()
        if not self.combos or header.count() != len(self._visible_columns) + 2:
            return
        spans = [
            (header.sectionViewportPosition(section), header.sectionSize(section)) for section in range(header.count())
        ]
        metrics, column_spans = (
            QFontMetrics(theme.current().font("caption")),
            dict(zip(self._visible_columns, spans[2:], strict=True)),
        )
        is_long = any(
            metrics.horizontalAdvance(self._names[index]) > width - 8 for index, (_left, width) in column_spans.items()
        )
        top, height = metrics.lineSpacing() * (1 + is_long) + 6, self.combos[0].sizeHint().height()
        self._heads.setFixedHeight(top + height + 4)
        self._fixed_headings[0].setGeometry(spans[0][0] + 14, top, spans[0][1] - 16, height)
        self._fixed_headings[1].setGeometry(spans[1][0], top, spans[1][1] - 8, height)
        for index, (left, width) in column_spans.items():
            self._headers[index].setText(_wrap_to_two_lines(self._names[index], metrics, width - 8))
            self._headers[index].setGeometry(left + 4, 2, width - 6, top - 4)
            self.combos[index].setGeometry(left, top, width - 4, height)

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Lay out the table and its combo boxes again."""
        super().resizeEvent(event)
        self._lay_out()

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Scroll the table sideways to reveal the combo box that gains the focus."""
        if event.type() == QEvent.Type.FocusIn and isinstance(watched, ComboField):
            bar, viewport_width = self.table.horizontalScrollBar(), self.table.viewport().width()
            bar.setValue(bar.value() + min(0, watched.x()) + max(0, watched.geometry().right() + 6 - viewport_width))
        return False


def _measure_widths(texts: Iterable[str], padding: int, least: int = 0) -> tuple[int, int]:
    """Return the widths, at 100 % zoom, that fit all texts and nine texts in ten."""
    look = theme.current()
    widths = sorted(map(QFontMetrics(look.font("body")).horizontalAdvance, islice(texts, _SAMPLE))) or [0]
    whole, most = (width * 100 // look.px(100) + padding for width in (widths[-1], widths[len(widths) * 9 // 10]))
    return max(least, min(whole, _MAX_COLUMN_WIDTH)), max(least, min(most, _MAX_COLUMN_WIDTH))


def _is_answer(meaning: str) -> bool:
    return meaning not in COLUMN_ROLE_VALUES or meaning == VoteColumnRole.ANSWER


def _wrap_to_two_lines(text: str, metrics: QFontMetrics, width: int) -> str:
    """Wrap a text on two lines, eliding the middle because the end is the most informative part."""
    tokens = text.replace(" ?", "\u202f?").split(" ")
    count = max(
        1, sum(metrics.horizontalAdvance(" ".join(tokens[:index])) <= width for index in range(1, len(tokens) + 1))
    )
    parts = filter(None, (" ".join(tokens[:count]), " ".join(tokens[count:])))
    return "\n".join(metrics.elidedText(part, Qt.TextElideMode.ElideMiddle, width) for part in parts)


def _get_tone(ballot: BallotLine) -> str:
    return _SIGNS.get(ballot.status, ("", "text2"))[1]


def _build_votes_column() -> TableColumn:
    return TableColumn(
        key="votes",
        title=lambda: _("Votes"),
        kind="number",
        width=40,
        is_sortable=False,
        text=lambda ballot: str(ballot.votes) if ballot.status is BallotStatus.COUNTED else "",
    )
