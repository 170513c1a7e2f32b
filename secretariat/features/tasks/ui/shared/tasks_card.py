"""Show the tasks on the dashboard: one's own, everybody's or the closed ones, optionally in groups."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _
from secretariat.features.tasks.rows import ObjectiveRow, TaskRow
from secretariat.features.tasks.rules import TaskTerm
from secretariat.features.tasks.ui.shared.task_list import TaskList, open_task_editor
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.page_base import Page
from secretariat.ui.widgets.basic_controls import Pill, button, column, icon_button, label, row, with_accessible_name
from secretariat.ui.widgets.filter_chips import SegmentedControl
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField
from secretariat.ui.widgets.layout_containers import Panel

if TYPE_CHECKING:
    from secretariat.application import Application

_SHOWN_IN_LIST, _SHOWN_IN_GROUP = 3, 10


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
        self.title, self.details = label("", "sub", wrap=True), label("", "small", wrap=True)
        self.edit = icon_button("edit", _("Edit the objective"), on=self._edit_objective)
        self.edit.setEnabled(not page.context.opened.store.is_read_only)
        self.list = TaskList(page, most=_SHOWN_IN_GROUP, names_party=True)
        self.setLayout(
            column(row((self.title, 1), self.edit), self.details, self.list, spacing=2, margins=(0, 8, 0, 0))
        )

    def show_group(self, group: _Group) -> None:
        self._objective = group.objective
        self.title.setText(group.title)
        self.details.setText(group.objective.details if group.objective else "")
        self.details.setVisible(bool(self.details.text()))
        self.edit.setVisible(group.objective is not None)
        self.list.set_tasks(group.tasks)

    def _edit_objective(self) -> None:
        from secretariat.features.tasks.ui.shared.task_and_note_dialogs import open_objective_dialog

        assert self._objective is not None
        open_objective_dialog(self._page, self._objective)


class TasksCard(Panel):
    """Show « Mes tâches » on the dashboard. The card loads its own data."""

    def __init__(self, page: Page) -> None:
        super().__init__("card", margins=(16, 8, 12, 8), spacing=4)
        self._page = page
        self._group_views: dict[tuple[str, int | None], TaskGroupView] = {}
        self.title = label(_("My tasks"), "sub")
        self.count, self.empty_label = Pill("", "accent", small=True), label("", "small")
        self.scope = SegmentedControl(
            [("mine", _("Mine")), ("all", _("Everybody’s")), ("done", _("Closed tasks"))], name=_("Whose tasks")
        )
        groupings = [("", _("By due date")), ("objective", _("By objective")), ("term", _("By term"))]
        self.grouping = with_accessible_name(ComboField(groupings), _("Grouping of the tasks"), width=150)
        self.new = button(_("Add a task"), "link", icon="plus", compact=True, on=lambda: open_task_editor(page))
        self.new.setEnabled(page.context.app is not None and not page.context.app.store.is_read_only)
        self.list = TaskList(page, most=_SHOWN_IN_LIST, names_party=True)
        self._groups_layout = column(spacing=0)
        self.add(
            row(self.title, self.count, self.empty_label, None, self.scope, self.new),
            row(self.grouping, None),
            self.list,
            self._groups_layout,
        )
        self.grouping.hide()
        self._scope_key = "mine"  # read by the worker thread, which must not touch widgets
        self._live = LiveQuery(self, page.context, self._load, self._show)
        self.scope.chosen.connect(self._on_view_changed)
        self.grouping.currentIndexChanged.connect(self._on_view_changed)

    def expand(self, scope: str, grouping: str = "") -> None:
        """Show all the tasks of a scope ("mine", "all" or "done"), grouped by "objective" or "term" if given."""
        self.scope.choose(scope)
        self.grouping.set_value(grouping)
        self.new.setFocus()
        self._live.call_when_loaded(lambda: self.list.show_all(first=0))

    def groups(self) -> list[TaskGroupView]:
        """Return the visible groups, from top to bottom."""
        views = (view for view in self._group_views.values() if not view.isHidden())
        return sorted(views, key=self._groups_layout.indexOf)

    def _on_view_changed(self) -> None:
        self._scope_key = self.scope.current()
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
        self.title.setText(_("My tasks") if is_mine else _("Tasks"))
        self.count.set_state(str(len(tasks)) if tasks else "", "accent")
        self.empty_label.setText("" if tasks else _("No task."))
        self.grouping.setVisible(can_group)
        self.list.set_tasks(() if groups else tasks)
        self.list.setVisible(not groups and bool(self.list.lines()))
        self._show_groups(groups)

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
