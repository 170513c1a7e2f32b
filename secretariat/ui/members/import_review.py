"""The last step of an import: what each line will do, why, and what to do with the doubtful ones."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping as Dictionary
from dataclasses import dataclass, replace
from functools import partial

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QKeyEvent, QKeySequence, QResizeEvent, QShortcut
from PySide6.QtWidgets import QWidget

from secretariat.base.i18n import _
from secretariat.members.transfer.fields import BY_KEY, KEPT_AS_EXTRA
from secretariat.members.transfer.rows import STATUS_LABELS, Choice, ImportLine, ImportReport, LineStatus
from secretariat.ui import theme
from secretariat.ui.dialogs.base import LOW
from secretariat.ui.members.import_line import LinePanel
from secretariat.ui.widgets.basics import KeyCap, boxed, button, column, label, line, row
from secretariat.ui.widgets.chips import ChipBar
from secretariat.ui.widgets.columns import Column
from secretariat.ui.widgets.notices import ResultStrip
from secretariat.ui.widgets.panels import Panel, ScrollColumn, framed
from secretariat.ui.widgets.rows_model import RowsModel
from secretariat.ui.widgets.rows_view import RowsView

ALL = "all"
_NAMED = 5
_NARROW = 900
_NOBODY = "nobody"  # the chip of titles and totals
_KEYS = (("1", "&"), ("2", "é"), ("3", '"'))  # on a French keyboard, figures need the shift key
_TONES = {
    LineStatus.NEW: ("ok", "done"),
    LineStatus.CHANGED: ("info", "part"),
    LineStatus.UNCHANGED: ("neutral", "none"),
    LineStatus.DOUBTFUL: ("warn", "act"),
    LineStatus.REFUSED: ("bad", "act"),
}


@dataclass(frozen=True, slots=True, kw_only=True)
class LineRow:
    """A line of the file in the table."""

    id: int
    line: ImportLine


def _columns() -> tuple[Column, ...]:
    return (
        Column(
            key="line",
            title=lambda: _("Line"),
            text=lambda row: str(row.id),
            sort=lambda row: row.id,
            width=64,
            kind="number",
        ),
        Column(
            key="name",
            title=lambda: _("Name"),
            text=lambda row: row.line.name or "—",
            kind="two_lines",
            second=lambda row: row.line.place,
            width=200,
            stretch=2,
        ),
        Column(
            key="status",
            title=lambda: _("What will be done"),
            text=lambda row: done_with(row.line),
            kind="pill",
            tone=lambda row: _look(row.line)[0],
            sign=lambda row: _look(row.line)[1],
            width=150,
        ),
        Column(
            key="detail",
            title=lambda: _("Detail"),
            text=lambda row: _detail(row.line),
            kind="muted",
            width=220,
            stretch=5,
            tip=lambda row: row.line.summary,
        ),
    )


def _detail(line: ImportLine) -> str:
    """What there is to say of a line; of a new member, what the other columns do not show yet."""
    if not line.is_new or line.reasons:
        return line.summary
    told = [each.after for each in line.differences if each.after and each.after not in f"{line.name} {line.place}"]
    return " · ".join((*line.warnings, *told))


def _chip(line: ImportLine) -> str:
    """Under which chip a line stands: a title or a total of the list is nobody who was refused."""
    return _NOBODY if line.done and line.status is LineStatus.REFUSED else str(line.status)


def _group(row: LineRow) -> tuple[int, str]:
    """Under which heading a line stands: what asks for somebody comes first, what changes nothing last."""
    line = row.line
    if line.status is LineStatus.DOUBTFUL:
        return 0, _("To decide")
    if _chip(line) == LineStatus.REFUSED:
        return 1, _("To correct in the list")
    is_named = line.may_be_member and bool(line.done)  # a title in capitals, or a firm of which nothing is known
    if is_named or line.is_held or (line.warnings and not line.done):
        return 2, _("To look at")
    if line.status is LineStatus.CHANGED:
        return 3, _("Changed")
    return (4, _("New")) if line.status is LineStatus.NEW else (5, _("Nothing to do"))


def done_with(line: ImportLine) -> str:
    """The words of the pill: for a doubtful line, what was chosen."""
    if line.is_asked:
        return _("To be chosen")
    if line.done or line.choice is Choice.SKIP:
        return line.done or _("Line left out")
    if line.status is LineStatus.DOUBTFUL:
        return _("To be created") if line.choice is Choice.CREATE else _("To be merged")
    return {
        LineStatus.NEW: _("To be created"),
        LineStatus.CHANGED: _("To be changed"),
        LineStatus.UNCHANGED: _("No change"),
        LineStatus.REFUSED: _("Line refused"),
    }[line.status]


def _look(line: ImportLine) -> tuple[str, str]:
    is_left = line.done or (line.choice is Choice.SKIP and line.status is not LineStatus.DOUBTFUL)
    if line.status is LineStatus.DOUBTFUL and not line.is_asked:
        chosen = {Choice.CREATE: LineStatus.NEW, Choice.MERGE: LineStatus.CHANGED, Choice.SKIP: LineStatus.UNCHANGED}
        return _TONES[chosen[line.choice]]
    if line.warnings and line.is_written and not is_left:
        return "warn", "part"
    return _TONES[LineStatus.UNCHANGED if is_left else line.status]


def _kept_aside(report: ImportReport) -> str:
    """Which columns have no field, and where they are given one."""
    titles = [title for title, field in report.columns if field == BY_KEY[KEPT_AS_EXTRA].label]
    named = ", ".join(titles[:_NAMED]) + ("…" if len(titles) > _NAMED else "")
    said = _("Kept as other information: {columns} (to choose a field for them: “Columns”).", columns=named)
    return said if titles else ""


class ReviewStep(QWidget):
    """Chips with counts, the lines, and what there is to say of the chosen one."""

    choices_changed = Signal()
    all_changed = Signal()  # by a choice: every line is to be read again
    dues_answered = Signal(bool)
    deciding = Signal(int)  # a line, of which what becomes of it is to be read

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.report: ImportReport | None = None
        self._choices: dict[int, Choice] = {}
        self.notes = ResultStrip("info")
        self.chips = ChipBar(wraps=True)
        self.chips.add_state(ALL, _("All"), 0, checked=True)
        for status in LineStatus:
            self.chips.add_state(str(status), _(STATUS_LABELS[status]), 0)
        self.chips.add_state(_NOBODY, _("Titles and totals"), 0)
        self.model = RowsModel(_columns(), group=_group, parent=self)
        self.view = RowsView(self.model, row_height=46, name=_("Lines of the file"))
        self.panel = LinePanel()
        self._aside = column(self.panel, spacing=10)
        right = ScrollColumn(boxed(self._aside))
        right.setMinimumWidth(theme.current().px(260))
        right.setMaximumWidth(theme.current().px(376))
        self.question = DuesQuestion()
        self.question.answered.connect(self.dues_answered)
        self._left = column((framed(self.view), 1), spacing=10)
        self._aside.addWidget(self.notes)  # until it is known that the list has room for them
        both = row((self._left, 2), line(vertical=True), (right, 1), spacing=14)
        self.setLayout(column(self.chips, (both, 1), self.question, spacing=10, margins=(0, 8, 0, 0)))
        self.chips.chosen.connect(self._filter)
        self.view.current_changed.connect(self._show_line)
        self.panel.chosen.connect(self._choose)
        self.view.activated_row.connect(self._enter)
        for card, keys in enumerate(_KEYS):
            for key in keys:
                shortcut = QShortcut(QKeySequence(key), self, autoRepeat=False)  # held down, it would decide of all
                shortcut.activated.connect(partial(self._decide, card))

    def resizeEvent(self, event: QResizeEvent) -> None:
        """On a low screen the list comes first: what is said of the whole file then stands beside it."""
        super().resizeEvent(event)
        is_low = self.window().height() < theme.current().px(LOW)
        self.question.set_brief(is_low)
        for key in ("line", "detail"):  # the panel beside tells both
            self.view.layout_of_columns.set_shown(key, self.width() >= theme.current().px(_NARROW))
        place = self._aside if is_low else self._left
        if place.indexOf(self.notes) < 0:
            is_said = not self.notes.isHidden()
            place.insertWidget(0 if place is self._left else -1, self.notes)
            self.notes.setVisible(is_said)

    def show_report(
        self, report: ImportReport, choices: Dictionary[int, Choice] | None = None, answer: bool | None = None
    ) -> None:
        """Show what a file would do, the lines that ask for a look first.

        ``choices`` were made before, and ``answer`` given to the question about dues.
        """
        before = self.view.current_row()
        self.report, self._choices = report, dict(choices or {})
        self.question.ask(report.question, answer)
        notes = (*report.notes, *filter(None, [_kept_aside(report)]))
        self.notes.set_result("info", notes[0] if notes else "", " ".join(notes[1:]))
        counts = Counter(map(_chip, report.lines))
        kinds = (*map(str, LineStatus), _NOBODY)
        self.chips.set_counts({ALL: len(report.lines), **{kind: counts[kind] for kind in kinds}})
        for kind in kinds:
            self.chips.chip(kind).setVisible(counts[kind] > 0)
        self.model.replace([LineRow(id=each.line, line=each) for each in report.lines])
        self.chips.choose(ALL)
        if rows := self.model.shown_rows():
            self.view.select_id(rows[0].id)
            if before is not None and before.id == rows[0].id and before.line.summary != rows[0].line.summary:
                self._show_line(rows[0])

    def take_focus(self) -> None:
        """Begin with the question, when it waits for an answer."""
        (self.question.buttons[True] if self.waits else self.view).setFocus()

    @property
    def waits(self) -> bool:
        """Whether the question about dues has no answer yet."""
        return self.question.isVisibleTo(self) and self.question.is_open

    def choices(self) -> Dictionary[int, Choice]:
        """What the user decided of doubtful lines, by line."""
        return dict(self._choices)

    def undecided(self) -> list[int]:
        """The doubtful lines of which nobody chose what they are: they are not imported."""
        return [each.id for each in self.model.rows if each.line.is_asked]

    def written_count(self) -> int:
        """How many members the import creates or changes, as decided."""
        return sum(1 for each in self.model.rows if each.line.is_written and not each.line.is_asked)

    def _filter(self, key: str) -> None:
        self.model.set_filter("status", None if key == ALL else lambda row: _chip(row.line) == key)

    def _show_line(self, row: LineRow | None) -> None:
        self.panel.show_line(row.line if row is not None else None)

    def _choose(self, choice: Choice) -> None:
        row = self.view.current_row()
        if row is None or (row.line.choice is choice and not row.line.is_asked and not row.line.may_be_member):
            return
        self._choices[row.id] = choice
        if row.line.may_be_member:  # the lines below it may be others too
            self.all_changed.emit()
            return
        self._replace(replace(row.line, choice=choice, compare=tuple, is_asked=False))
        self.choices_changed.emit()
        self.deciding.emit(row.id)

    def _decide(self, card: int) -> None:
        """A key decides of a line and goes to the next one that nobody decided of."""
        if self.view.current_row() is None or card >= len(self.panel.offers):
            return
        self._choose(self.panel.offers[card])
        if following := next((each for each in self.model.shown_rows() if each.line.is_asked), None):
            self.view.select_id(following.id)

    def _enter(self, row: LineRow) -> None:
        """Entrée takes the first card of a line that is asked about; elsewhere it goes to the question that waits."""
        if row.line.is_asked:
            self._decide(0)
        else:
            self.take_focus()

    def show_decided(self, line: ImportLine) -> None:
        """Show what becomes of a line, unless the user chose otherwise meanwhile."""
        if self._choices.get(line.line) is line.choice:
            self._replace(line)

    def _replace(self, line: ImportLine) -> None:
        current = self.view.current_row()
        changed = LineRow(id=line.line, line=line)
        self.model.replace([changed if each.id == changed.id else each for each in self.model.rows])
        if current is not None:
            self.view.select_id(current.id)
            if current.id == changed.id:
                self.panel.show_line(line)


class DuesQuestion(Panel):
    """Asks once whether what a list says was paid becomes payments: Entrée or Suppr; the answer can be changed."""

    answered = Signal(bool)

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__("soft", margins=(14, 10, 14, 10), parent=parent)
        self.is_open = True
        self.text = label("", "strong", wrap=True)
        self.buttons = {
            True: button(_("Record the payments"), icon="check", on=lambda: self.answered.emit(True)),
            False: button(_("Do not record them"), "quiet", on=lambda: self.answered.emit(False)),
        }
        self._caps = {True: KeyCap("Return"), False: KeyCap("Delete")}
        parts = [part for answer, made in self.buttons.items() for part in (made, self._caps[answer])]
        self.source = label("", "small", wrap=True)
        self.add(row((column(self.text, self.source, spacing=2), 1), *parts))

    def set_brief(self, is_brief: bool) -> None:
        """On a low screen the question stands alone, and where it was read is in its tooltip."""
        self.source.setVisible(not is_brief)
        if (made := self.layout()) is not None:
            made.setContentsMargins(*(theme.current().px(each) for each in (14, 4 if is_brief else 10) * 2))

    def ask(self, question: str, answer: bool | None) -> None:
        """Show the question, or what was answered and the other answer; nothing without a question."""
        self.is_open = answer is None
        told = {
            None: question,
            True: _("What the list says was paid is recorded with the import."),
            False: _("What the list says was paid stays written on the records."),
        }
        self.text.setText(told[answer].partition("\n")[0])
        self.source.setText(question.partition("\n")[2])
        self.setToolTip(self.source.text())
        for each, made in self.buttons.items():
            made.setVisible(each is not answer)
            self._caps[each].setVisible(self.is_open)
        self.setVisible(bool(question))

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.key() == Qt.Key.Key_Delete and self.is_open:
            self.answered.emit(False)
        else:
            super().keyPressEvent(event)
