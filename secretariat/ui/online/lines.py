"""The lines of a file of votes, each column under the list that says what it means."""

from __future__ import annotations

from collections.abc import Collection
from functools import partial

from PySide6.QtCore import QEvent, QObject, Qt, Signal
from PySide6.QtGui import QKeyEvent, QResizeEvent
from PySide6.QtWidgets import QAbstractItemView, QWidget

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
from secretariat.ui.widgets.elided import ElidedLabel
from secretariat.ui.widgets.fields import ComboField
from secretariat.ui.widgets.panels import Card
from secretariat.ui.widgets.recording import records
from secretariat.ui.widgets.rows_model import RowsModel
from secretariat.ui.widgets.rows_view import RowsView
from secretariat.ui.widgets.tabbing import set_tab_order

_WIDTHS = {Role.EMAIL: 170, Role.NAME: 130, Role.TOPIC: 160, Role.NUMBER: 134, Role.TIME: 90, Role.WEIGHT: 84}
_WIDE = (Role.EMAIL, Role.NAME, Role.TOPIC)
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
        self._headers: list[ElidedLabel] = []
        self.add(self._heads, line(), (self.table, 1))

    def show_reading(self, reading: Reading, ground: Ground, unread: Collection[int]) -> None:
        """Show the table of a reading, with those of its ``unread`` columns."""
        file, meanings = reading.table, reading.columns.meanings
        assert file is not None
        self._ground, self._titles = ground, words.headings(reading)
        if file is not self._file:
            self._make_heads(file)
        self._places = [at for at, meaning in enumerate(meanings) if meaning or at in unread]
        options = column_options(ground.polls)
        for at, combo in enumerate(self.combos):
            combo.set_options(options)
            combo.set_value(meanings[at])
            combo.setVisible(at in self._places)
            self._headers[at].setVisible(at in self._places)
        shape = (file.name, meanings, self._places)
        if shape != self._shape:
            self._shape = shape
            self.model.replace(())
            columns = (self._voter(), *(self._column(file, at, meanings[at]) for at in self._places), _votes())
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
            self._headers.append(ElidedLabel(header_of(file, at), "small", self._heads))
        set_tab_order(self, (self.table, *self.combos))

    def _choose(self, at: int, _index: int) -> None:
        self.meant.emit(at, self.combos[at].value())

    def _voter(self) -> Column:
        return Column(
            key="voter", title=lambda: _("Voter recognised"), kind="icon_text", width=170, min_width=130, stretch=1,
            text=lambda each: words.voter_text(each, self._ground), is_sortable=False,
            sign=lambda each: _SIGNS.get(each.standing, ("minus",))[0], tone=_tone,
        )  # fmt: skip

    def _column(self, file: VoteFile, at: int, meaning: str) -> Column:
        made = partial(Column, key=str(at), title=lambda: header_of(file, at), is_sortable=False)
        if meaning not in ROLES or meaning == Role.ANSWER:

            def said(part: int, each: Line) -> str:
                return words.answer_of(each, at, self._ground)[part]

            text, sign, tone = (partial(said, part) for part in range(3))
            whole = 132 + 8 * (len(self._ground.polls) > 9)  # the number of the resolution is never cut
            return made(kind="icon_text", width=whole, text=text, sign=sign, tone=tone)
        role = Role(meaning)
        width = _WIDTHS.get(role, 124)
        if role is Role.TIME:
            return made(kind="muted", width=width, min_width=width, stretch=1, max_width=130,
                        text=lambda each: words.hour_text(each, self._ground, each.cells[at]))  # fmt: skip
        return made(kind="muted", width=width, min_width=min(width, 130), stretch=2 * (role in _WIDE),
                    text=lambda each: each.cells[at])  # fmt: skip

    def _lay_out(self, *_changed: object) -> None:
        """Each list stands above its column, wherever that is scrolled to."""
        header = self.table.horizontalHeader()
        if not self.combos or header.count() != len(self._places) + 2:
            return
        top, height = theme.current().px(24), self.combos[0].sizeHint().height()
        self._heads.setFixedHeight(top + height + 6)
        spans = [(header.sectionViewportPosition(each), header.sectionSize(each)) for each in range(header.count())]
        self._ends[0].setGeometry(spans[0][0] + 14, top, spans[0][1] - 16, height)
        self._ends[1].setGeometry(spans[-1][0], top, spans[-1][1] - 8, height)
        for at, (left, width) in zip(self._places, spans[1:], strict=False):
            self._headers[at].setGeometry(left + 8, 4, width - 12, top - 6)
            self.combos[at].setGeometry(left, top, width - 6, height)

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._lay_out()

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        if event.type() == QEvent.Type.FocusIn and isinstance(watched, ComboField):
            bar, room = self.table.horizontalScrollBar(), self.table.viewport().width()
            bar.setValue(bar.value() + min(0, watched.x()) + max(0, watched.geometry().right() + 6 - room))
        return False


def _tone(each: Line) -> str:
    return _SIGNS.get(each.standing, ("", "text2"))[1]


def _votes() -> Column:
    return Column(
        key="votes", title=lambda: _("Votes"), kind="number", width=52, is_sortable=False,
        text=lambda each: str(each.votes) if each.standing is Standing.COUNTED else "",
    )  # fmt: skip
