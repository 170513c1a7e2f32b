"""The lines of a file of votes, each column under the list that says what it means."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from functools import partial
from itertools import islice

from PySide6.QtCore import QEvent, QObject, Qt, Signal
from PySide6.QtGui import QFontMetrics, QKeyEvent, QResizeEvent
from PySide6.QtWidgets import QAbstractItemView, QLabel, QWidget

from secretariat.base.i18n import _
from secretariat.interchange.shapes import VoteFile
from secretariat.meetings.voting.rules.online.columns import ROLES, Role, column_options, header_of
from secretariat.meetings.voting.rules.online.lines import WAITING, Line, Standing
from secretariat.meetings.voting.rules.online.polls import Ground
from secretariat.meetings.voting.rules.online.reading import Reading
from secretariat.ui import theme
from secretariat.ui.online import words
from secretariat.ui.widgets.basics import label, line
from secretariat.ui.widgets.columns import Column
from secretariat.ui.widgets.fields import ComboField
from secretariat.ui.widgets.panels import Card
from secretariat.ui.widgets.recording import records
from secretariat.ui.widgets.rows_model import RowsModel
from secretariat.ui.widgets.rows_view import RowsView
from secretariat.ui.widgets.tabbing import set_tab_order

_WHO = 140
_WIDEST = 260
_PADDING, _SIGN, _ARROW = 16, 38, 36
_SAMPLE = 500  # lines that are measured
_SIGNS = {Standing.COUNTED: ("check", "text"), **dict.fromkeys(WAITING, ("alert", "warn"))}


class _Table(RowsView):
    other_asked = Signal()

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.key() == Qt.Key.Key_F and not event.modifiers() & Qt.KeyboardModifier.ControlModifier:
            self.other_asked.emit()
        elif records(event):
            event.ignore()
        else:
            super().keyPressEvent(event)


class LinesTable(Card):
    """``meant`` gives the place of a column and what the user says it means."""

    meant = Signal(int, str)

    def __init__(self) -> None:
        super().__init__(margins=(1,), spacing=0)
        self._file: VoteFile | None = None
        self._shape: object = None
        self._places: list[int] = []
        self._titles: dict[int, str] = {}
        self._names: dict[int, str] = {}  # what stands above each column
        self._ground: Ground
        self.model = RowsModel((), group=lambda each: (each.standing, self._titles.get(each.id, "")))
        self.table = _Table(self.model, row_height=32, lead=14, name=_("Lines of the file"))
        self.table.setSelectionMode(QAbstractItemView.SelectionMode.SingleSelection)
        self.table.horizontalHeader().hide()
        self.table.horizontalHeader().sectionResized.connect(self._lay_out)
        self.table.horizontalScrollBar().valueChanged.connect(self._lay_out)
        self._heads = QWidget()
        self._ends = label(_("Voter recognised"), "caption"), label(_("Votes"), "caption")
        for each in self._ends:
            each.setParent(self._heads)
        self._ends[1].setAlignment(Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter)
        self.combos: list[ComboField] = []
        self._headers: list[QLabel] = []
        self.add(self._heads, line(), (self.table, 1))

    def show_reading(self, reading: Reading, ground: Ground, unread: Collection[int]) -> None:
        """Show the table of a reading, with those of its ``unread`` columns."""
        file, meanings = reading.table, reading.columns.meanings
        assert file is not None
        self._ground, self._titles = ground, words.headings(reading)
        if file is not self._file:
            self._make_heads(file)
        self._places = [at for at, meaning in enumerate(meanings) if meaning or at in unread]
        self._places.sort(key=lambda at: meanings[at] == Role.TIME)  # what scrolls out of a narrow window first
        options = column_options(ground.polls, is_short=True)
        for at, combo in enumerate(self.combos):
            combo.set_options(options)
            combo.set_value(meanings[at])
            combo.setVisible(at in self._places)
            self._headers[at].setVisible(at in self._places)
        shape = (file.name, meanings, self._places)
        if shape != self._shape:
            self._shape = shape
            self.model.replace(())
            self._name_columns(file, [at for at in self._places if _is_answer(meanings[at])])
            own = (self._column(file, at, meanings[at], reading.lines) for at in self._places)
            columns = (self._voter(reading.lines), _votes(), *own)
            set_tab_order(self, (self.table, *(self.combos[at] for at in self._places)))
            self.model.set_columns(columns)
            self.table.layout_of_columns.follow(columns)
            self.table.layout_of_columns.reset()
        self.model.replace(reading.lines)
        self._lay_out()

    def _make_heads(self, file: VoteFile) -> None:
        self.model.replace(())
        for old in (*self.combos, *self._headers):
            old.hide()
            old.deleteLater()
        self._file, self._shape, self.combos, self._headers = file, None, [], []
        for at in range(len(file.headers)):
            combo = ComboField(parent=self._heads)
            combo.setAccessibleName(_("Column: {name}", name=header_of(file, at)))
            combo.activated.connect(partial(self._choose, at))
            combo.installEventFilter(self)
            self.combos.append(combo)
            combo.setProperty("tight", True)
            self._headers.append(heading := label("", "caption"))
            heading.setParent(self._heads)
            heading.setAlignment(Qt.AlignmentFlag.AlignBottom)
            heading.setToolTip(header_of(file, at))

    def _name_columns(self, file: VoteFile, answers: Sequence[int]) -> None:
        """Questions that begin alike are told by how they end."""
        self._names = {at: header_of(file, at) for at in self._places}
        self._names |= zip(answers, words.telling_ends([header_of(file, at) for at in answers]), strict=True)

    def _choose(self, at: int, _index: int) -> None:
        self.meant.emit(at, self.combos[at].value())

    def _voter(self, lines: Sequence[Line]) -> Column:
        width, least = _widths((words.voter_text(each, self._ground) for each in lines), _SIGN + 6, 130)
        return Column(
            key="voter",
            title=lambda: _("Voter recognised"),
            kind="icon_text",
            width=width,
            min_width=least,
            stretch=1,
            text=lambda each: words.voter_text(each, self._ground),
            is_sortable=False,
            sign=lambda each: _SIGNS.get(each.standing, ("minus",))[0],
            tone=_tone,
        )

    def _column(self, file: VoteFile, at: int, meaning: str, lines: Sequence[Line]) -> Column:
        made = partial(Column, key=str(at), title=lambda: header_of(file, at), is_sortable=False)
        least = own = min(_widths([self.combos[at].currentText()], _ARROW)[0], 170)  # its list is read whole
        if _is_answer(meaning):

            def said(part: int, each: Line) -> str:
                return words.answer_of(each, at, self._ground)[part]

            text, sign, tone = (partial(said, part) for part in range(3))
            width = _widths(map(text, lines), _SIGN, least)[0]
            return made(kind="icon_text", width=width, text=text, sign=sign, tone=tone)
        with_day = len({each.at.date() for each in lines if each.at is not None}) > 1

        def cell(each: Line) -> str:
            return words.hour_text(each, each.cells[at], with_day=with_day) if meaning == Role.TIME else each.cells[at]

        width, least = _widths(map(cell, lines), _PADDING, least)
        least = min(least, max(_WHO, own))  # the voter stands beside it: an address gives way to the answers
        return made(kind="muted", width=width, min_width=least, stretch=int(meaning != Role.TIME), text=cell)

    def _lay_out(self, *_changed: object) -> None:
        """Each list stands above its column, wherever that is scrolled to."""
        header = self.table.horizontalHeader()
        if not self.combos or header.count() != len(self._places) + 2:
            return
        spans = [(header.sectionViewportPosition(each), header.sectionSize(each)) for each in range(header.count())]
        metrics, own = QFontMetrics(theme.current().font("caption")), dict(zip(self._places, spans[2:], strict=True))
        is_long = any(metrics.horizontalAdvance(self._names[at]) > width - 8 for at, (_left, width) in own.items())
        top, height = metrics.lineSpacing() * (1 + is_long) + 6, self.combos[0].sizeHint().height()
        self._heads.setFixedHeight(top + height + 4)
        self._ends[0].setGeometry(spans[0][0] + 14, top, spans[0][1] - 16, height)
        self._ends[1].setGeometry(spans[1][0], top, spans[1][1] - 8, height)
        for at, (left, width) in own.items():
            self._headers[at].setText(_on_two_lines(self._names[at], metrics, width - 8))
            self._headers[at].setGeometry(left + 4, 2, width - 6, top - 4)
            self.combos[at].setGeometry(left, top, width - 4, height)

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._lay_out()

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        if event.type() == QEvent.Type.FocusIn and isinstance(watched, ComboField):
            bar, room = self.table.horizontalScrollBar(), self.table.viewport().width()
            bar.setValue(bar.value() + min(0, watched.x()) + max(0, watched.geometry().right() + 6 - room))
        return False


def _widths(texts: Iterable[str], around: int, least: int = 0) -> tuple[int, int]:
    """At 100 %, the width that leaves all texts whole, and the one that leaves nine in ten so."""
    look = theme.current()
    found = sorted(map(QFontMetrics(look.font("body")).horizontalAdvance, islice(texts, _SAMPLE))) or [0]
    whole, most = (each * 100 // look.px(100) + around for each in (found[-1], found[len(found) * 9 // 10]))
    return max(least, min(whole, _WIDEST)), max(least, min(most, _WIDEST))


def _is_answer(meaning: str) -> bool:
    return meaning not in ROLES or meaning == Role.ANSWER


def _on_two_lines(text: str, metrics: QFontMetrics, width: int) -> str:
    """As many words as fit one line, then the rest, shortened in its middle: its end tells most."""
    said = text.replace(" ?", "\u202f?").split(" ")
    count = max(1, sum(metrics.horizontalAdvance(" ".join(said[:at])) <= width for at in range(1, len(said) + 1)))
    parts = filter(None, (" ".join(said[:count]), " ".join(said[count:])))
    return "\n".join(metrics.elidedText(each, Qt.TextElideMode.ElideMiddle, width) for each in parts)


def _tone(each: Line) -> str:
    return _SIGNS.get(each.standing, ("", "text2"))[1]


def _votes() -> Column:
    return Column(
        key="votes",
        title=lambda: _("Votes"),
        kind="number",
        width=40,
        is_sortable=False,
        text=lambda each: str(each.votes) if each.standing is Standing.COUNTED else "",
    )
