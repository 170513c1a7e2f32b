"""Show how a vote file is understood, and ask about the voters, columns and answers that are not."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from functools import partial
from itertools import islice
from typing import NamedTuple

from PySide6.QtCore import QEvent, QObject, Qt, Signal
from PySide6.QtGui import QFontMetrics, QKeyEvent, QResizeEvent
from PySide6.QtWidgets import QAbstractItemView, QGridLayout, QLabel, QWidget

from secretariat.core.i18n import _, pgettext
from secretariat.core.tones import ForegroundColour
from secretariat.features.evoting.rules.ballot_lines import UNRESOLVED_BALLOT_STATUSES, BallotLine, BallotStatus
from secretariat.features.evoting.rules.column_meanings import COLUMN_ROLE_VALUES, VoteColumnRole, build_column_options
from secretariat.features.evoting.rules.import_context import VoteImportContext
from secretariat.features.evoting.rules.import_preview import VoteImportPreview
from secretariat.features.evoting.rules.value_matching import MappingPrompt
from secretariat.features.evoting.ui import import_preview as evoting_text
from secretariat.features.meetings.ui.shared.voter_picker import VoterPicker
from secretariat.features.meetings.ui.shared.voter_search_index import VoterSearchIndex
from secretariat.formats.table_types import VoteFile, get_column_title
from secretariat.ui import theme
from secretariat.ui.widgets.basic_controls import (
    KeyCap,
    button,
    clear_layout,
    column,
    divider_line,
    label,
    row,
    set_layout_spacing,
    show_added_widgets,
)
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.form_to_command import is_submit_key
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField
from secretariat.ui.widgets.layout_containers import CardPanel, Panel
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

_PROMPTS_PER_ROW = 3
_MAX_PROMPTS = 6
_SHORT_WINDOW_HEIGHT = 560  # Below this height only one row of prompts fits.
_BULK_EXCLUDE_THRESHOLD = 3  # With more unresolved lines, offer to set them all aside.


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
        self._titles = evoting_text.build_line_headings(preview)

        if file is not self._file:
            self._build_headers(file)

        # Times come last, so that they scroll out of view first.
        self._visible_columns = [index for index, meaning in enumerate(meanings) if meaning or index in unread]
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
        self._names = {index: get_column_title(file, index) for index in self._visible_columns}
        short_titles = evoting_text.strip_common_prefix([get_column_title(file, index) for index in answers])
        self._names.update(zip(answers, short_titles, strict=True))

    def _on_meaning_chosen(self, index: int, _index: int) -> None:
        self.column_mapped.emit(index, self.combos[index].value())

    def _build_voter_column(self, lines: Sequence[BallotLine]) -> TableColumn:
        names = (evoting_text.format_voter_name(ballot, self._import_context) for ballot in lines)
        widths = _measure_widths(names, _ICON_PADDING + 6, least=130)
        return TableColumn(
            key="voter",
            title=lambda: _("Voter recognised"),
            kind="icon_text",
            width=widths.all_texts,
            min_width=widths.most_texts,
            stretch=1,
            text=lambda ballot: evoting_text.format_voter_name(ballot, self._import_context),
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

            def describe_answer(ballot: BallotLine) -> evoting_text.BallotCellStyle:
                return evoting_text.format_answer_cell(ballot, index, self._import_context)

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
                return evoting_text.format_vote_time(ballot, ballot.cells[index], with_day=with_day)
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
            metrics.horizontalAdvance(self._names[index]) > span.width - 8 for index, span in column_spans.items()
        )
        line_count = 2 if has_long_heading else 1
        top = metrics.lineSpacing() * line_count + 6
        height = self.combos[0].sizeHint().height()
        self._heads.setFixedHeight(top + height + 4)

        self._voter_heading.setGeometry(voter_span.left + 14, top, voter_span.width - 16, height)
        self._votes_heading.setGeometry(votes_span.left, top, votes_span.width - 8, height)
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


class VoterPromptBar(Panel):
    """Ask about one line of a vote file. ``voter_chosen`` carries the id of the party picked."""

    agreed = Signal()
    voter_chosen = Signal(int)
    set_aside = Signal()
    all_set_aside = Signal()
    picker_closed = Signal()

    def __init__(self) -> None:
        super().__init__("soft", margins=(12, 6, 10, 6), spacing=6)
        self.setProperty("is_needed", True)

        self.text = label("", "medium", wrap=True)
        self.detail = label("", "small", wrap=True)
        self.yes = button("", icon="check", compact=True, on=self.agreed.emit)
        self.key = KeyCap(pgettext("key", "Enter"))
        self.other = button(_("Someone else…"), compact=True, on=self.open_voter_picker, tip="F")
        self.aside = button(
            _("Ignore the line"), "quiet", compact=True, on=self.set_aside.emit, tip=pgettext("key", "Del")
        )
        self.all_aside = button(_("Ignore all"), "quiet", compact=True, on=self.all_set_aside.emit)

        self.picker = VoterPicker(_("Type a name, then press Enter"), _("Answers"), parent=self)
        self.picker.max_rows = 2
        self.picker.hide()
        self.picker.picked.connect(self._on_picked)
        self.picker.not_found.connect(self.picker.show_message)
        self.picker.field.escaped.connect(self._close_picker)

        texts = column(self.text, self.detail, spacing=0)
        self.add(row((texts, 1), self.yes, self.key, self.other, self.aside, self.all_aside), self.picker)

    def show_prompt(self, text: str, detail: str, verb: str, *, is_waiting: bool, unresolved_count: int) -> None:
        """Show the question about a line. ``verb`` labels the confirm button, which is hidden if it is empty."""
        self.text.setText(text)
        self.detail.setText(detail)
        self.yes.setText(verb)
        self.yes.setVisible(bool(verb))
        self.other.setText(_("Someone else…") if verb or not is_waiting else _("Choose the voter…"))
        self.key.setVisible(bool(verb) and is_waiting)
        self.aside.setVisible(is_waiting)
        self.all_aside.setVisible(unresolved_count > _BULK_EXCLUDE_THRESHOLD)

    def open_voter_picker(self) -> None:
        """Show and focus the search field for picking the line's voter."""
        self.show()
        self.picker.show()
        self.picker.field.setFocus()

    def set_finder(self, finder: VoterSearchIndex) -> None:
        self.picker.finder = finder

    def _on_picked(self, party_id: int, _with_control: bool) -> None:
        if party_id:
            self._close_picker()
            self.voter_chosen.emit(party_id)

    def _close_picker(self) -> None:
        self.picker_closed.emit()
        self.picker.clear()
        self.picker.hide()


class MappingPromptBar(Panel):
    """Show several mapping prompts with suggestions. ``answered`` carries the chosen meanings by key."""

    answered = Signal(object)

    def __init__(self) -> None:
        super().__init__("soft", margins=(12, 6, 10, 8), spacing=4)
        self.setProperty("is_needed", True)
        self._prompts: Sequence[MappingPrompt] = ()
        self.combos: dict[str, ComboField] = {}
        self.text = label("", "medium", wrap=True)
        self.yes = button(_("Confirm this"), icon="check", compact=True, on=self.submit_answers)
        self._grid = QGridLayout()
        set_layout_spacing(self._grid, spacing=2)
        self._grid.setHorizontalSpacing(10)
        self.add(row((self.text, 1), self.yes, KeyCap(pgettext("key", "Enter"))), self._grid)

    def show_prompts(self, prompts: Sequence[MappingPrompt], text: str) -> None:
        """Show the first few prompts, keeping the user's selections if the prompts are unchanged."""
        self.text.setText(text)
        is_short = self.window().height() < theme.current().px(_SHORT_WINDOW_HEIGHT)
        limit = _PROMPTS_PER_ROW if is_short else _MAX_PROMPTS
        visible_prompts = prompts[:limit]
        if visible_prompts == self._prompts:
            return

        self._prompts = visible_prompts
        self.combos = {}
        clear_layout(self._grid)
        for index, prompt in enumerate(self._prompts):
            combo = ComboField([(None, _("To be chosen")), *prompt.options])
            combo.set_value(prompt.proposal)
            combo.setAccessibleName(prompt.text)
            self.combos[prompt.key] = combo

            # Each prompt takes two rows of the grid: its text, then its combo box.
            row_index, column_index = divmod(index, _PROMPTS_PER_ROW)
            self._grid.addWidget(ElidedLabel(prompt.text, "small"), 2 * row_index, column_index)
            self._grid.addWidget(combo, 2 * row_index + 1, column_index)

        for index in range(_PROMPTS_PER_ROW):
            self._grid.setColumnStretch(index, 1 if index < max(2, len(visible_prompts)) else 0)
        show_added_widgets(self._grid)
        set_tab_order(self, (*self.combos.values(), self.yes))

    def take_focus(self) -> None:
        """Focus the first unanswered prompt, else the confirm button."""
        next((combo for combo in self.combos.values() if combo.value() is None), self.yes).setFocus()

    def submit_answers(self) -> None:
        """Emit ``answered`` if every prompt is answered, else focus the first unanswered one."""
        if any(combo.value() is None for combo in self.combos.values()):
            self.take_focus()
        else:
            self.answered.emit({key: combo.value() for key, combo in self.combos.items()})

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Submit the answers on Enter without Ctrl."""
        is_plain = not event.modifiers() & Qt.KeyboardModifier.ControlModifier
        if event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter) and is_plain and not event.isAutoRepeat():
            self.submit_answers()
        else:
            super().keyPressEvent(event)
