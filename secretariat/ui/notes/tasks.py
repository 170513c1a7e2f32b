"""Tasks as lines to tick, on a record and on the first page."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date

from PySide6.QtCore import Qt
from PySide6.QtGui import QHideEvent, QKeyEvent
from PySide6.QtWidgets import QCheckBox, QLayout, QSizePolicy, QWidget
from shiboken6 import isValid

from secretariat.base.i18n import _, ngettext
from secretariat.directory.places import OneMember
from secretariat.notes.phrases import due_text
from secretariat.notes.rows import TaskRow
from secretariat.ui.act import act
from secretariat.ui.gestures import press
from secretariat.ui.home.cards import RowButton
from secretariat.ui.page import Page
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basics import Pill, button, column, label, row
from secretariat.ui.widgets.chips import Segment
from secretariat.ui.widgets.elided import ElidedLabel
from secretariat.ui.widgets.panels import Panel

_AT_HOME = 3
_LONGEST_NAME = 28


def ask_task(page: Page, task: TaskRow | None = None, *, party: tuple[int, str] | None = None, text: str = "") -> None:
    """Open the form of a task, or of a new one for a ``party`` (its id and name) or for nobody."""
    from secretariat.ui.notes.forms import open_task

    app = page.context.opened
    if not app.store.is_read_only:
        act(
            page.context,
            lambda _progress: app.notes.colleagues(),
            owner=page,
            on_done=lambda colleagues: open_task(page, colleagues, task, party, text),
        )


class WordsButton(RowButton):
    """Words, on as many lines as they need where it ``wraps``, and a small line; ``tip`` says what a click does."""

    def __init__(self, tip: str, *before: QLayout, wraps: bool = True) -> None:
        super().__init__()
        self.first, self._second = label("", wrap=True) if wraps else ElidedLabel(), label("", "small")
        self.first.setMinimumWidth(40)  # a long word widens nothing
        self.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Preferred)
        self.setLayout(row(*before, (column(self.first, self._second, spacing=1), 1), spacing=9, margins=(4, 4)))
        self.setToolTip(tip)
        for child in self.findChildren(QWidget):
            child.setAttribute(Qt.WidgetAttribute.WA_TransparentForMouseEvents)

    def say(self, first: str, second: str = "") -> None:
        """Show other words."""
        self.first.setText(first)
        self._second.setText(second)
        self._second.setVisible(bool(second))
        self.setAccessibleName(", ".join(filter(None, (first, second))))


class TaskLine(QWidget):
    """Its box, its words, whose it is and its day. A click on the words changes it, Suppr removes it."""

    def __init__(self, page: Page, task: TaskRow, *, names_party: bool) -> None:
        super().__init__()
        self._page, self.task, self._names_party = page, task, names_party
        self.box, self.when = QCheckBox(), label("", "small")
        self.words = WordsButton(_("Change the task"), wraps=not names_party)
        self.party = button("", "link", compact=True, on=self._open_party, tip=_("Open the record"))
        self.setLayout(row(self.box, (self.words, 1), self.party, self.when, spacing=2))
        self.box.setFixedWidth(24)
        self.box.setEnabled(not page.context.opened.store.is_read_only)
        self.words.clicked.connect(lambda _checked=False: press(self.words, self.edit))
        self.when.setAlignment(Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter)
        self.when.setMinimumWidth(76 if names_party else 0)

    def set_task(self, task: TaskRow, *, is_done: bool) -> None:
        """Show another task."""
        context, self.task = self._page.context, task
        today = context.today()
        self.box.setChecked(is_done)
        self.box.setAccessibleName(_("Done: {task}", task=task.text))
        whose = "" if task.is_for(context.opened.store.actor) else _("for {name}", name=task.assignee)
        self.words.say(task.text, whose)
        self.party.setText(task.party if len(task.party) <= _LONGEST_NAME else f"{task.party[:_LONGEST_NAME]}…")
        self.party.setVisible(self._names_party and bool(task.party))
        self.when.setText(due_text(task.due_on, today))
        set_prop(self.when, tone="bad" if not is_done and task.due_on and task.due_on < today else "")

    def edit(self) -> None:
        """Open its form."""
        ask_task(self._page, self.task)

    def _open_party(self) -> None:
        if self.task.party_id is not None:
            self._page.context.go_to(OneMember(self.task.party_id))

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.key() != Qt.Key.Key_Delete or not self.box.isEnabled():
            super().keyPressEvent(event)
        elif not event.isAutoRepeat():
            context, task_id = self._page.context, self.task.id
            press(self, lambda: act(context, lambda _progress: context.opened.notes.remove_task(task_id)))


class TaskList(QWidget):
    """The first ``most`` tasks, all of them on request. One that is ticked keeps its place until the list is left: the
    next one does not slide under the hand."""

    def __init__(self, page: Page, *, most: int, names_party: bool = False) -> None:
        super().__init__()
        self._page, self._most, self._names_party = page, most, names_party
        self._open: tuple[TaskRow, ...] = ()
        self._ticked: dict[int, TaskRow] = {}
        self._is_whole = False
        self._lines: list[TaskLine] = []
        self._box = column(spacing=0)
        self.more = button("", "link", compact=True, on=self.show_all)
        self.setLayout(column(self._box, row(24, self.more, None), spacing=0))
        self.more.hide()

    def lines(self) -> list[TaskLine]:
        """Those that are shown."""
        return [line for line in self._lines if not line.isHidden()]

    def set_tasks(self, tasks: Sequence[TaskRow]) -> None:
        """Show what is left to do."""
        for opened_again in {task.id for task in tasks} - {task.id for task in self._open}:
            self._ticked.pop(opened_again, None)
        self._open = tuple(tasks)
        left = [task for task in tasks if task.id not in self._ticked]
        first = left if self._is_whole else left[: self._most]
        shown = sorted((*first, *self._ticked.values()), key=lambda task: (task.due_on or date.max, task.id))
        for task in shown[len(self._lines) :]:
            line = TaskLine(self._page, task, names_party=self._names_party)
            line.box.clicked.connect(lambda is_done, line=line: self._tick(line.task, is_done))
            self._lines.append(line)
            self._box.addWidget(line)
        for line, task in zip(self._lines, shown, strict=False):
            line.set_task(task, is_done=task.id in self._ticked)
        for at, line in enumerate(self._lines):
            line.setVisible(at < len(shown))
        others = len(left) - len(first)
        self.more.setText(ngettext("{count} more task", "{count} more tasks", others))
        self.more.setVisible(others > 0)

    def show_all(self, first: int | None = None) -> None:
        """Show every task, with the keyboard on the ``first`` one, else on the first that was not shown."""
        at, self._is_whole = len(self.lines()) if first is None else first, True
        self.set_tasks(self._open)
        for line in self.lines()[at : at + 1]:
            line.words.setFocus()

    def begin_again(self) -> None:
        """Other tasks are about to be shown: what was ticked leaves."""
        self._ticked, self._is_whole = {}, False

    def hideEvent(self, event: QHideEvent) -> None:
        if self._ticked and not event.spontaneous():
            self._ticked = {}
            self.set_tasks(self._open)

    def _tick(self, task: TaskRow, is_done: bool) -> None:
        context = self._page.context
        if is_done:
            self._ticked[task.id] = task
        elif task in self._open:
            self._ticked.pop(task.id, None)

        def unless_recorded() -> None:
            if not recorded and isValid(self):
                self._ticked.pop(task.id, None)
                self.set_tasks(self._open)

        recorded: list[None] = []
        job = act(
            context,
            lambda _progress: context.opened.notes.finish_task(task.id, done=is_done),
            owner=self,
            on_done=recorded.append,
        )
        job.ended.connect(unless_recorded)


class TasksCard(Panel):
    """« Mes tâches » on the first page; a task that is nobody's is everybody's."""

    def __init__(self, page: Page) -> None:
        super().__init__("card", margins=(16, 8, 12, 8), spacing=4)
        self._context = page.context
        self._tasks: tuple[TaskRow, ...] = ()
        self.count, self.nothing = Pill("", "accent", small=True), label("", "small")
        self.whose = Segment([("mine", _("Mine")), ("all", _("Everybody’s"))], name=_("Whose tasks"))
        self.whose.chosen.connect(self._choose)
        self.new = button(_("Add a task"), "link", icon="plus", compact=True, on=lambda: ask_task(page))
        self.new.setEnabled(page.context.app is not None and not page.context.app.store.is_read_only)
        self.list = TaskList(page, most=_AT_HOME, names_party=True)
        self.add(row(label(_("My tasks"), "sub"), self.count, self.nothing, None, self.whose, self.new), self.list)
        self.whose.hide()

    def _choose(self, _key: str) -> None:
        self.list.begin_again()
        self.show_tasks(self._tasks)

    def show_tasks(self, tasks: tuple[TaskRow, ...]) -> None:
        """Show those that are left to do, of everybody."""
        self._tasks = tasks
        mine = [task for task in tasks if task.is_for(self._context.opened.store.actor)]
        shown = tasks if self.whose.current() == "all" else mine
        self.whose.setVisible(len(mine) < len(tasks))
        self.count.set_state(str(len(shown)) if shown else "", "accent")
        self.nothing.setText("" if shown else _("No task."))
        self.list.set_tasks(shown)
        self.list.setVisible(bool(self.list.lines()))


def edit_task_in_hand(focused: QWidget | None) -> bool:
    """F2: open the task that has the keyboard; false when none has."""
    line = focused.parentWidget() if focused is not None else None
    if isinstance(line, TaskLine):
        line.edit()
    return isinstance(line, TaskLine)
