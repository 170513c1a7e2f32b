"""Show tasks as a checklist, on a member's record and on the dashboard."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from typing import TYPE_CHECKING

from PySide6.QtCore import Qt
from PySide6.QtGui import QHideEvent, QKeyEvent
from PySide6.QtWidgets import QCheckBox, QLayout, QSizePolicy, QWidget
from shiboken6 import isValid

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import join_details
from secretariat.core.roles import Permission
from secretariat.core.routes import MemberRoute, TaskMeetingRoute
from secretariat.features.tasks.rows import ObjectiveRow, TaskRow
from secretariat.features.tasks.rules.tasks import TaskState, TaskTerm, format_task_due_date
from secretariat.ui.actions import act
from secretariat.ui.double_click_guard import call_unless_busy
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.page_base import Page
from secretariat.ui.permissions import needs, restrict
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basic_controls import (
    Pill,
    button,
    column,
    divider_line,
    icon_button,
    label,
    row,
    with_accessible_name,
    wrap_layout,
)
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField
from secretariat.ui.widgets.layout_containers import EmptyState, Panel
from secretariat.ui.widgets.row_button import RowButton

if TYPE_CHECKING:
    from secretariat.application import Application

_LONGEST_NAME = 28
_SHOWN_IN_LIST = 3
_SHOWN_IN_GROUP = 10


@needs(Permission.COMMON)
def open_task_editor(
    page: Page, task: TaskRow | None = None, *, party: tuple[int, str] | None = None, text: str = ""
) -> None:
    """Open the dialog of a task, or of a new one about ``party`` (id, name).

    Loads the possible assignees and objectives first. Does nothing if the file is read-only.
    """
    from secretariat.features.tasks.ui.shared.task_dialogs import open_task_dialog

    app = page.context.opened
    act(
        page.context,
        lambda _progress: (app.notes.colleagues(), app.notes.objectives()),
        owner=page,
        on_done=lambda choices: open_task_dialog(page, *choices, task, party, text),
    )


class CaptionedTextButton(RowButton):
    """Show clickable, optionally wrapped text above a small caption."""

    def __init__(self, tip: str, *before: QLayout, wraps: bool = True) -> None:
        super().__init__()
        self.first = label("", wrap=True) if wraps else ElidedLabel()
        self._second = label("", "small")
        self.first.setMinimumWidth(40)  # keeps a long word from widening the layout
        self.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Preferred)
        self.setLayout(row(*before, (column(self.first, self._second, spacing=1), 1), spacing=9, margins=(4, 4)))
        self.setToolTip(tip)
        for child in self.findChildren(QWidget):
            child.setAttribute(Qt.WidgetAttribute.WA_TransparentForMouseEvents)

    def set_texts(self, first: str, second: str = "") -> None:
        """Set the main text and the caption, which is hidden if empty."""
        self.first.setText(first)
        self._second.setText(second)
        self._second.setVisible(bool(second))
        self.setAccessibleName(", ".join(filter(None, (first, second))))


class TaskLine(QWidget):
    """Show a task's check box, text, assignee and due date; click edits it, Delete removes it."""

    def __init__(self, page: Page, task: TaskRow, *, names_party: bool) -> None:
        super().__init__()
        self._page = page
        self.task = task
        self._names_party = names_party
        self.box = QCheckBox()
        self.when = label("", "small")
        self.text_button = CaptionedTextButton(_("Change the task"), wraps=not names_party)
        self.party = button("", "link", compact=True, on=self._open_party, tip=_("Open the record"))
        self.meeting = button(_("Meeting"), "link", compact=True, on=self._open_meeting, tip=_("Show the meeting"))
        self.progress = ElidedLabel("", role="small")

        main_row = row(self.box, (self.text_button, 1), self.party, self.meeting, self.when, spacing=2)
        self.setLayout(column(main_row, row(30, (self.progress, 1), spacing=0), spacing=0))
        self.box.setFixedWidth(24)
        restrict(Permission.COMMON, self.box)

        self.text_button.clicked.connect(lambda _checked=False: call_unless_busy(self.text_button, self.edit))
        self.when.setAlignment(Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter)
        self.when.setMinimumWidth(76 if names_party else 0)

    def set_task(self, task: TaskRow, *, is_done: bool) -> None:
        """Display a task, highlighting its due date if overdue."""
        context = self._page.context
        self.task = task
        today = context.today()

        self.box.setChecked(is_done)
        self.box.setAccessibleName(_("Done: {task}", task=task.text))
        is_for_colleague = task.assignee and not task.is_assigned_to(context.opened.store.actor)
        captions = (
            _("for {name}", name=task.assignee) if is_for_colleague else "",
            _(task.state.label) if task.state in (TaskState.IN_PROGRESS, TaskState.DROPPED) else "",
        )
        self.text_button.set_texts(task.text, join_details(*captions))

        self.progress.setText(" ".join(task.progress.split()))
        self.progress.setVisible(bool(task.progress))
        self.party.setText(task.party if len(task.party) <= _LONGEST_NAME else f"{task.party[:_LONGEST_NAME]}…")
        self.party.setVisible(self._names_party and bool(task.party))
        self.meeting.setVisible(task.meeting_id is not None)
        self.when.setText(format_task_due_date(task.due_on, today))
        is_overdue = not is_done and task.due_on is not None and task.due_on < today
        set_prop(self.when, tone="bad" if is_overdue else "")

    @needs(Permission.COMMON)
    def edit(self) -> None:
        """Open the dialog of this task."""
        open_task_editor(self._page, self.task)

    def _open_party(self) -> None:
        if self.task.party_id is not None:
            self._page.context.go_to(MemberRoute(self.task.party_id))

    def _open_meeting(self) -> None:
        if self.task.meeting_id is not None:
            self._page.context.go_to(TaskMeetingRoute(self.task.meeting_id))

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Remove the task on Delete, unless its checkbox is disabled."""
        if event.key() != Qt.Key.Key_Delete or not self.box.isEnabled():
            super().keyPressEvent(event)
        elif not event.isAutoRepeat():
            context = self._page.context
            task_id = self.task.id
            call_unless_busy(self, lambda: act(context, lambda _progress: context.opened.notes.remove_task(task_id)))


class TaskList(QWidget):
    """List the first ``most`` tasks, or all on request.

    A ticked task stays in place until the list is hidden, so that the next one does not move under the pointer.
    """

    def __init__(self, page: Page, *, most: int, names_party: bool = False) -> None:
        super().__init__()
        self._page = page
        self._most = most
        self._names_party = names_party
        self._open_tasks: tuple[TaskRow, ...] = ()
        self._ticked: dict[int, TaskRow] = {}
        self._is_expanded = False
        self._lines: list[TaskLine] = []
        self._box = column(spacing=0)
        self.more = button("", "link", compact=True, on=self.show_all)
        self.setLayout(column(self._box, row(24, self.more, None), spacing=0))
        self.more.hide()

    def lines(self) -> list[TaskLine]:
        """Return the visible task lines."""
        return [line for line in self._lines if not line.isHidden()]

    def set_tasks(self, tasks: Sequence[TaskRow]) -> None:
        """Show the tasks in their order, along with those just ticked."""
        for reopened_id in {task.id for task in tasks} - {task.id for task in self._open_tasks}:
            self._ticked.pop(reopened_id, None)
        self._open_tasks = tuple(tasks)

        remaining = [task for task in tasks if task.id not in self._ticked]
        shown = remaining if self._is_expanded else remaining[: self._most]
        visible_tasks = [*shown, *self._ticked.values()]
        if self._ticked:
            visible_tasks.sort(key=lambda task: (task.due_on or date.max, task.id))

        for task in visible_tasks[len(self._lines) :]:
            line = TaskLine(self._page, task, names_party=self._names_party)
            line.box.clicked.connect(lambda is_done, line=line: self._set_task_done(line.task, is_done))
            self._lines.append(line)
            self._box.addWidget(line)

        for line, task in zip(self._lines, visible_tasks, strict=False):
            line.set_task(task, is_done=task.id in self._ticked or task.done_at is not None)
        for index, line in enumerate(self._lines):
            line.setVisible(index < len(visible_tasks))

        hidden_count = len(remaining) - len(shown)
        self.more.setText(ngettext("{count} more task", "{count} more tasks", hidden_count))
        self.more.setVisible(hidden_count > 0)

    def show_all(self, first: int | None = None) -> None:
        """Expand the list and focus the task at index ``first``, by default the first one revealed."""
        index = len(self.lines()) if first is None else first
        self._is_expanded = True
        self.set_tasks(self._open_tasks)
        lines = self.lines()
        if index < len(lines):
            lines[index].text_button.setFocus()

    def reset(self, *, is_expanded: bool = False) -> None:
        """Forget the ticked tasks and collapse or expand the list, before showing other tasks."""
        self._ticked = {}
        self._is_expanded = is_expanded

    def hideEvent(self, event: QHideEvent) -> None:
        """Drop the ticked tasks from the list when the user leaves it."""
        if self._ticked and not event.spontaneous():
            self._ticked = {}
            self.set_tasks(self._open_tasks)

    @needs(Permission.COMMON)
    def _set_task_done(self, task: TaskRow, is_done: bool) -> None:
        context = self._page.context
        if is_done:
            self._ticked[task.id] = task
        elif task in self._open_tasks:
            self._ticked.pop(task.id, None)

        is_saved = False

        def on_saved(_result: None) -> None:
            nonlocal is_saved
            is_saved = True

        def revert_if_failed() -> None:
            if not is_saved and isValid(self):
                self._ticked.pop(task.id, None)
                self.set_tasks(self._open_tasks)

        job = act(
            context,
            lambda _progress: context.opened.notes.finish_task(task.id, done=is_done),
            owner=self,
            on_done=on_saved,
        )
        job.ended.connect(revert_if_failed)


def edit_focused_task(focused: QWidget | None) -> bool:
    """Open the dialog of the focused task (F2); return False if no task has the focus."""
    line = focused.parentWidget() if focused is not None else None
    if not isinstance(line, TaskLine):
        return False
    line.edit()
    return True


@dataclass(frozen=True, slots=True)
class _Group:
    title: str
    tasks: list[TaskRow]
    objective: ObjectiveRow | None = None


class TaskGroupView(QWidget):
    """Show the tasks of one objective or term under its title."""

    def __init__(self, page: Page) -> None:
        super().__init__()
        self._page = page
        self._objective: ObjectiveRow | None = None
        self.title = label("", "sub", wrap=True)
        self.details = label("", "small", wrap=True)
        self.count = Pill("", "accent", small=True)
        self.edit = icon_button("edit", _("Edit the objective"), on=self._edit_objective)
        self.list = TaskList(page, most=_SHOWN_IN_GROUP, names_party=True)

        self.setLayout(
            column(
                row((self.title, 1), self.count, self.edit), self.details, self.list, spacing=2, margins=(0, 8, 0, 0)
            )
        )

    def show_group(self, group: _Group) -> None:
        self._objective = group.objective
        self.title.setText(group.title)
        count = len(group.tasks)
        self.count.set_state(ngettext("{count} task", "{count} tasks", count) if count else "", "accent")
        self.details.setText(group.objective.details if group.objective else "")
        self.details.setVisible(bool(self.details.text()))
        self.edit.setVisible(group.objective is not None)
        self.list.set_tasks(group.tasks)

    @needs(Permission.COMMON)
    def _edit_objective(self) -> None:
        from secretariat.features.tasks.ui.shared.task_dialogs import open_objective_dialog

        assert self._objective is not None
        open_objective_dialog(self._page, self._objective)


class TasksCard(Panel):
    """Show « À faire » on the dashboard: the tasks, which the card loads, then the program's ``reminders``."""

    def __init__(self, page: Page, reminders: QWidget) -> None:
        super().__init__("card", margins=(1,), spacing=0)
        self._reminders = reminders
        self._reminder_count: int | None = None  # None until they are read
        self._task_count = 0
        self._page = page
        self._group_views: dict[tuple[str, int | None], TaskGroupView] = {}

        self.title = label(_("To do"), "sub")
        self.count = Pill("", "accent", small=True)
        self.empty = EmptyState("check", "", tone="ok", has_help=False)
        self.empty.hide()

        scopes = [("mine", _("Mine")), ("all", _("Everybody’s")), ("done", _("Closed tasks"))]
        self.scope = with_accessible_name(ComboField(scopes), _("Tasks to show"), width=150)
        groupings = [("", _("By due date")), ("objective", _("By objective")), ("term", _("By term"))]
        self.grouping = with_accessible_name(ComboField(groupings), _("Grouping of the tasks"), width=150)
        self.new = button(
            _("Add a task"),
            "link",
            icon="plus",
            compact=True,
            on=lambda: open_task_editor(page),
            needs=Permission.COMMON,
        )

        self.list = TaskList(page, most=_SHOWN_IN_LIST, names_party=True)
        self._groups_layout = column(spacing=0)
        self._task_area = wrap_layout(column(self.list, self._groups_layout, spacing=0, margins=(16, 6)))
        head = row(self.title, self.count, None, self.grouping, self.scope, self.new, margins=(16, 8, 12, 8))
        self.add(head, divider_line(), self._task_area, reminders, self.empty, None)
        self.grouping.hide()

        self._scope_key = "mine"  # read by the worker thread, which must not touch widgets
        self._live = LiveQuery(self, page.context, self._load, self._show)
        self.scope.currentIndexChanged.connect(self._on_view_changed)
        self.grouping.currentIndexChanged.connect(self._on_view_changed)

    def expand(self, scope: str, grouping: str = "") -> None:
        """Show all the tasks of a scope ("mine", "all" or "done"), grouped by "objective" or "term" if given."""
        self.scope.set_value(scope)
        self.grouping.set_value(grouping)
        self.new.setFocus()
        self._live.call_when_loaded(lambda: self.list.show_all(first=0))

    def groups(self) -> list[TaskGroupView]:
        """Return the visible groups, from top to bottom."""
        views = (view for view in self._group_views.values() if not view.isHidden())
        return sorted(views, key=self._groups_layout.indexOf)

    def _on_view_changed(self) -> None:
        self._scope_key = self.scope.value()
        self.list.reset(is_expanded=self._scope_key == "all")
        for view in self._group_views.values():
            view.list.reset()
        self._live.reload()

    def _load(self, app: Application) -> tuple[list[TaskRow], tuple[ObjectiveRow, ...]]:
        scope = self._scope_key
        tasks = [
            task
            for task in app.notes.tasks(done=scope == "done")
            if scope != "mine" or task.is_assigned_to(app.store.actor)
        ]
        if scope == "done":
            tasks.sort(key=lambda task: (task.done_at, task.id), reverse=True)
        return tasks, app.notes.objectives()

    def _show(self, loaded: tuple[list[TaskRow], tuple[ObjectiveRow, ...]]) -> None:
        tasks, objectives = loaded
        is_mine = self._scope_key == "mine"
        can_group = not is_mine and (bool(objectives) or any(task.term for task in tasks))
        groups = _group_tasks(tasks, objectives, self.grouping.value()) if can_group else []
        self.grouping.setVisible(can_group)

        self.list.set_tasks(() if groups else tasks)
        self.list.setVisible(not groups and bool(self.list.lines()))
        self._show_groups(groups)
        self._task_area.setVisible(bool(groups or self.list.lines()))

        self._task_count = len(tasks)
        self._update_summary()

    def set_reminder_count(self, count: int) -> None:
        self._reminder_count = count
        self._update_summary()

    def _update_summary(self) -> None:
        count = self._task_count
        if self._scope_key == "done":
            self.title.setText(_("Tasks"))
            self.empty.set_texts(_("No task."), "")
        else:
            count += self._reminder_count or 0
            self.title.setText(_("To do"))
            self.empty.set_texts(_("Nothing to do for now"), _("Your next tasks will appear here."))

        self._reminders.setHidden(self._scope_key == "done")
        self.count.set_state(str(count) if count else "", "accent")
        self.empty.setVisible(not count and self._reminder_count is not None)

    def _show_groups(self, groups: list[_Group]) -> None:
        groups_by_key = {(group.title, group.objective.id if group.objective else None): group for group in groups}
        for position, (key, group) in enumerate(groups_by_key.items()):
            if key not in self._group_views:
                self._group_views[key] = TaskGroupView(self._page)
            self._groups_layout.insertWidget(position, self._group_views[key])
            self._group_views[key].show_group(group)

        for key, view in self._group_views.items():
            view.setVisible(key in groups_by_key)


def _group_tasks(tasks: list[TaskRow], objectives: tuple[ObjectiveRow, ...], grouping: str) -> list[_Group]:
    """Group tasks by "objective" or "term". An objective without tasks is listed too, so that it can be edited."""
    if grouping == "objective":
        groups = [
            _Group(objective.title, [task for task in tasks if task.objective_id == objective.id], objective)
            for objective in objectives
        ]
        groups.append(_Group(_("No objective"), [task for task in tasks if task.objective_id is None]))
    elif grouping == "term":
        groups = [
            _Group(_(term.label) if term else _("No term"), [task for task in tasks if task.term is term])
            for term in (*TaskTerm, None)
        ]
    else:
        groups = []
    return [group for group in groups if group.tasks or group.objective]
