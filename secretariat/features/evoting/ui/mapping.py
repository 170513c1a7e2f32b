"""Show how a vote file is understood, and ask about the voters, columns and answers that are not."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from functools import partial
from itertools import islice

from PySide6.QtCore import QEvent, QObject, Qt, Signal
from PySide6.QtGui import QFontMetrics, QKeyEvent, QResizeEvent
from PySide6.QtWidgets import QAbstractItemView, QGridLayout, QLabel, QWidget

from secretariat.core.i18n import _, pgettext
from secretariat.core.tones import ForegroundColour
from secretariat.features.evoting.rules.ballot_lines import UNRESOLVED_BALLOT_STATUSES, BallotLine, BallotStatus
from secretariat.features.evoting.rules.column_detection import (
    COLUMN_ROLE_VALUES,
    VoteColumnRole,
    build_column_options,
)
from secretariat.features.evoting.rules.import_context import VoteImportContext
from secretariat.features.evoting.rules.import_preview import VoteImportPreview
from secretariat.features.evoting.rules.value_matching import MappingPrompt
from secretariat.features.evoting.ui import import_preview as evoting_text
from secretariat.features.meetings.ui.shared.voter_picker import VoterPicker, VoterSearchIndex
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
_PADDING = 16
_SIGN = 38
_ARROW = 36
_SAMPLE = 500  # Number of lines measured for column widths.
_SIGNS: dict[BallotStatus, tuple[str, ForegroundColour]] = {
    BallotStatus.COUNTED: ("check", "text"),
    **dict.fromkeys(UNRESOLVED_BALLOT_STATUSES, ("alert", "warn")),
}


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
        file = preview.table
        meanings = preview.columns.meanings
        assert file is not None
        self._import_context = import_context
        self._titles = evoting_text.build_line_headings(preview)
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

            def describe_answer(ballot: BallotLine) -> tuple[str, str, ForegroundColour]:
                return evoting_text.format_answer_cell(ballot, index, self._import_context)

            width = _measure_widths((describe_answer(ballot)[0] for ballot in lines), _SIGN, least)[0]
            return make_column(
                kind="icon_text",
                width=width,
                text=lambda ballot: describe_answer(ballot)[0],
                sign=lambda ballot: describe_answer(ballot)[1],
                tone=lambda ballot: describe_answer(ballot)[2],
            )
        with_day = len({ballot.at.date() for ballot in lines if ballot.at is not None}) > 1

        def cell(ballot: BallotLine) -> str:
            if meaning == VoteColumnRole.TIME:
                return evoting_text.format_vote_time(ballot, ballot.cells[index], with_day=with_day)
            return ballot.cells[index]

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
        metrics = QFontMetrics(theme.current().font("caption"))
        column_spans = dict(zip(self._visible_columns, spans[2:], strict=True))
        is_long = any(
            metrics.horizontalAdvance(self._names[index]) > width - 8 for index, (_left, width) in column_spans.items()
        )
        top = metrics.lineSpacing() * (1 + is_long) + 6
        height = self.combos[0].sizeHint().height()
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
            bar = self.table.horizontalScrollBar()
            viewport_width = self.table.viewport().width()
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


def _get_tone(ballot: BallotLine) -> ForegroundColour:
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


_PROMPTS_PER_ROW = 3
_MAX_PROMPTS = 6
_SHORT_WINDOW_HEIGHT = 560  # Below this height only one row of prompts fits.
_BULK_EXCLUDE_THRESHOLD = 3  # With more unresolved lines, offer to set them all aside.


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
        visible_prompts = prompts[
            : _PROMPTS_PER_ROW if self.window().height() < theme.current().px(_SHORT_WINDOW_HEIGHT) else _MAX_PROMPTS
        ]
        if visible_prompts == self._prompts:
            return
        self._prompts = visible_prompts
        self.combos = {}
        clear_layout(self._grid)
        for index, prompt in enumerate(self._prompts):
            combo = self.combos[prompt.key] = ComboField([(None, _("To be chosen")), *prompt.options])
            combo.set_value(prompt.proposal)
            combo.setAccessibleName(prompt.text)
            self._grid.addWidget(
                ElidedLabel(prompt.text, "small"), index // _PROMPTS_PER_ROW * 2, index % _PROMPTS_PER_ROW
            )
            self._grid.addWidget(combo, index // _PROMPTS_PER_ROW * 2 + 1, index % _PROMPTS_PER_ROW)
        for index in range(_PROMPTS_PER_ROW):
            self._grid.setColumnStretch(index, int(index < max(2, len(visible_prompts))))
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
