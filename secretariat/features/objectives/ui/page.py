"""Show objectives on the left and their actions, grouped by term, on the right."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from functools import partial

from PySide6.QtCore import QPoint
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QMenu, QWidget

from secretariat.core.field_copying_and_validation import copy_fields
from secretariat.core.i18n import _, pgettext
from secretariat.core.locale_formatting import format_short_date
from secretariat.core.routes import MeetingRoute, NewObjectiveActionRoute, ObjectivesRoute, PrintObjectivesRoute, Route
from secretariat.core.text_normalization import search_key
from secretariat.features.meetings.decisions.rules import DecisionHorizon, DecisionState
from secretariat.features.meetings.ui.decisions_data_and_columns import get_decision_state_style
from secretariat.features.objectives import text as objectives_text
from secretariat.features.objectives.commands import SaveObjectiveAction
from secretariat.features.objectives.documents import get_progress_report_title
from secretariat.features.objectives.rows import ActionPlan, ActionRow, ObjectiveRow
from secretariat.features.objectives.ui.objective_and_action_forms import edit_action, edit_objective
from secretariat.ui.badge_and_gauge_painting import BarPart
from secretariat.ui.context import UiContext
from secretariat.ui.kit.master_detail_page import DetailHeading, MasterDetailPage, popup_below
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.pdf_preview_and_printing import preview_print
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.basic_controls import button, divider_line, icon_button, label, make_stack, row
from secretariat.ui.widgets.charts import StackBar
from secretariat.ui.widgets.filter_chips import ChipBar
from secretariat.ui.widgets.labelled_search_combo_fields import SearchField
from secretariat.ui.widgets.layout_containers import EmptyState, Panel, make_centred_panel, wrap_in_card
from secretariat.ui.widgets.table_column import TableColumn
from secretariat.ui.widgets.table_model import RowTableModel
from secretariat.ui.widgets.table_view import RowTableView

ALL, OPEN, LATE = "all", "open", "late"
_ALL_OBJECTIVES_ID, _NO_OBJECTIVE_ID = 0, -1
_WIDE = 1100


@dataclass(frozen=True, slots=True, kw_only=True)
class _ObjectiveListItem:
    """Hold a row of the left list: one objective, all objectives, or « no objective »."""

    id: int
    title: str
    actions: tuple[ActionRow, ...]
    objective: ObjectiveRow | None = None


_EXPORT_COLUMNS = (
    TableColumn(key="title", title=lambda: _("Objective")),
    TableColumn(key="count", title=lambda: _("Actions of the objectives"), text=lambda row: str(len(row.actions))),
    TableColumn(
        key="late", title=lambda: _("Late"), text=lambda row: str(sum(action.is_late for action in row.actions))
    ),
)


def _format_subtitle(action: ActionRow) -> str:
    return " ".join(action.standing.split()) or action.objective


def _build_columns() -> tuple[TableColumn, ...]:
    export_columns = (
        TableColumn(key="name", title=lambda: pgettext("objective", "Action"), width=200),
        TableColumn(key="objective", title=lambda: _("Objective"), width=180),
        TableColumn(
            key="horizon", title=lambda: pgettext("decision", "Horizon"), text=lambda row: _(row.horizon.label)
        ),
        TableColumn(key="standing", title=lambda: _("Where it stands"), width=220),
    )
    return (
        TableColumn(
            key="name",
            title=lambda: pgettext("objective", "Action"),
            kind="two_lines",
            width=200,
            stretch=3,
            second=_format_subtitle,
            written=export_columns,
            tip=lambda row: "\n".join((row.name, row.objective, row.standing)),
        ),
        TableColumn(
            key="responsible",
            title=lambda: _("In charge"),
            text=lambda row: row.responsible or "—",
            width=130,
            stretch=1,
        ),
        TableColumn(
            key="due_on",
            title=lambda: pgettext("decision", "Due"),
            width=104,
            value=lambda row: row.due_on,
            text=lambda row: format_short_date(row.due_on) if row.due_on else "—",
            tone=lambda row: "bad" if row.is_late else "text",
        ),
        TableColumn(
            key="state",
            title=lambda: _("State"),
            kind="pill",
            width=128,
            text=lambda row: get_decision_state_style(row)[0],
            tone=lambda row: get_decision_state_style(row)[1],
            sign=lambda row: get_decision_state_style(row)[2],
        ),
    )


class ObjectivesPage(MasterDetailPage):
    """List and edit objectives and their actions, under the meetings tab."""

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(context, parent)
        self._plan: ActionPlan | None = None
        self._pending_objective_id: int | None = None
        self._pending_action_id: int | None = None
        title_column = TableColumn(
            key="title",
            title=lambda: _("Objective"),
            kind="two_lines",
            width=160,
            stretch=1,
            second=lambda row: objectives_text.format_action_counts(row.actions),
            tip=lambda row: row.title,
            written=_EXPORT_COLUMNS,
        )
        self.objective_list = RowTableView(RowTableModel((title_column,)), row_height=48, name=_("Objectives"))
        self.add_objective_button = icon_button(
            "plus", _("New objective"), on=lambda: self.edit_objective(None), kind="secondary"
        )
        top = Panel("surface", margins=(16, 12, 12, 12), spacing=0)
        top.add(row(label(_("Objectives"), "sub"), None, self.add_objective_button))
        self.build_layout(top, self.objective_list, self._build_actions_panel())
        self._live = LiveQuery(self, context, lambda app: app.objectives.plan(), self._show_plan)
        self.objective_list.current_changed.connect(self._on_objective_selected)
        self.objective_list.activated_row.connect(lambda _row: self.get_default_focus_widget().setFocus())
        self.objective_list.edit_requested.connect(
            lambda item: self.edit_objective(item.objective) if item.objective else None
        )
        self.objective_list.remove_requested.connect(lambda _rows: self._remove_objective())
        self.objective_list.menu_requested.connect(lambda position, _rows: self.build_menu().popup(position))
        self.chips.chosen.connect(lambda _key: self._show_actions())
        self.search.connect_table(self.table)
        self.table.activated_row.connect(self.edit_action)
        self.table.edit_requested.connect(self.edit_action)
        self.table.remove_requested.connect(self._remove_action)
        self.table.menu_requested.connect(self._show_action_menu)

    def _build_actions_panel(self) -> QWidget:
        self.more = icon_button(
            "more", _("Other actions"), kind="secondary", on=lambda: popup_below(self.build_menu(), self.more)
        )
        self.report_button = button(_("Page for the assembly"), icon="printer", on=self.preview_report)
        self.report_button.setAccessibleName(self.report_button.text())
        self.add = button(_("New action"), "primary", icon="plus", on=self.new_record)
        self.heading, self.bar = DetailHeading(self.more, self.report_button, self.add), StackBar(thickness=8)
        self.details = label("", wrap=True)
        head = Panel("surface", margins=(20, 12, 20, 12), spacing=10)
        head.add(self.heading, self.details, self.bar)
        self.chips = ChipBar()
        self.chips.add_state(ALL, pgettext("decisions", "All"), 0, checked=True)
        self.chips.add_state(OPEN, pgettext("decisions", "Open"), 0)
        self.chips.add_state(LATE, _("Late"), 0)
        self.search = SearchField(_("Action, person…"), widths=(170, 216))
        self.model = RowTableModel(
            _build_columns(),
            search=lambda row: search_key(row.name, row.responsible, row.objective, row.standing),
            group=lambda row: (list(DecisionHorizon).index(row.horizon), _(row.horizon.label)),
        )
        self.table = RowTableView(self.model, row_height=46, name=_("Actions of the objectives"))
        self.table.setSelectionMode(RowTableView.SelectionMode.SingleSelection)
        self.empty = EmptyState("compass", "")
        self._stack = make_stack(self.table, make_centred_panel(self.empty))
        body = Panel("window", margins=(20, 12, 20, 16), spacing=10)
        body.add(row(self.chips, None, self.search), (wrap_in_card(self._stack), 1))
        panel = Panel("window", margins=(0,), spacing=0)
        panel.add(head, divider_line(), (body, 1))
        return panel

    # Page interface

    def go_to(self, route: Route) -> None:
        """Show the objective or action that the route names, add an action, or preview the report."""
        if isinstance(route, NewObjectiveActionRoute):
            self.new_record()
        elif isinstance(route, PrintObjectivesRoute):
            self.preview_report()
        elif isinstance(route, ObjectivesRoute):
            self.chips.choose(LATE if route.only_late else ALL)
            self.search.clear()
            self.objective_list.select_id(_ALL_OBJECTIVES_ID)
            if route.objective_id or route.action_id:
                self._pending_objective_id, self._pending_action_id = route.objective_id, route.action_id
                self._live.reload()

    def search_field(self) -> SearchField:
        return self.search

    def new_record(self) -> None:
        self.edit_action(None)

    def edit_record(self) -> None:
        """Edit the selected objective if its list has the focus, otherwise the selected action."""
        if self.objective_list.hasFocus() and (objective := self._get_selected_objective()) is not None:
            self.edit_objective(objective)
        elif (action := self.table.current_row()) is not None:
            self.edit_action(action)

    def get_default_focus_widget(self) -> QWidget:
        return self.add if self._stack.currentIndex() else self.table

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Reduce the report button to its icon when the page is narrow."""
        super().resizeEvent(event)
        is_wide = self.width() >= _WIDE
        self.report_button.setText(self.report_button.accessibleName() if is_wide else "")
        self.report_button.setToolTip("" if is_wide else self.report_button.accessibleName())

    # Display

    def _show_plan(self, plan: ActionPlan) -> None:
        self._plan = plan
        unassigned = tuple(action for action in plan.actions if action.objective_id is None)
        self.objective_list.rows_model().replace(
            [
                _ObjectiveListItem(id=_ALL_OBJECTIVES_ID, title=_("All objectives"), actions=plan.actions),
                *(
                    _ObjectiveListItem(
                        id=objective.id, title=objective.title, actions=objective.actions, objective=objective
                    )
                    for objective in plan.objectives
                ),
                *(
                    [_ObjectiveListItem(id=_NO_OBJECTIVE_ID, title=_("No objective"), actions=unassigned)]
                    if unassigned
                    else []
                ),
            ]
        )
        if self._pending_objective_id is not None and self.objective_list.select_id(self._pending_objective_id):
            self._pending_objective_id = None
        elif self.objective_list.current_row() is None:
            self.objective_list.select_id(_ALL_OBJECTIVES_ID)
        self._show_actions()

    def _on_objective_selected(self, _line: object) -> None:
        if self.objective_list.hasFocus():
            self.leave_editor()
        self._show_actions()

    def _get_selected_objective(self) -> ObjectiveRow | None:
        chosen: _ObjectiveListItem | None = self.objective_list.current_row()
        return chosen.objective if chosen is not None else None

    def _show_actions(self) -> None:
        chosen: _ObjectiveListItem | None = self.objective_list.current_row()
        if chosen is None:
            return
        objective, all_actions, tally = (
            chosen.objective,
            chosen.actions,
            objectives_text.format_action_counts(chosen.actions),
        )
        self.heading.title.setText(chosen.title)
        self.heading.subtitle.setText(
            f"{objectives_text.format_objective_vote(objective)} · {tally}" if objective else tally
        )
        self.details.setText(objective.details if objective else "")
        self.details.setVisible(bool(self.details.text()))
        actions_by_filter = {
            ALL: all_actions,
            OPEN: [action for action in all_actions if action.is_open],
            LATE: [action for action in all_actions if action.is_late],
        }
        not_dropped = [action for action in all_actions if action.state is not DecisionState.DROPPED]
        states = [None if action.is_late else action.state for action in not_dropped]
        tokens = ((DecisionState.DONE, "ok_fill"), (DecisionState.IN_PROGRESS, "info_fill"), (None, "bad_fill"))
        self.bar.set_parts(
            [BarPart(value=states.count(state), token=token) for state, token in tokens],
            total=len(states) or 1,
            sentence=tally,
        )
        self.bar.setVisible(bool(states))
        self.chips.set_counts({key: len(rows) for key, rows in actions_by_filter.items()})
        rows = actions_by_filter[self.chips.current()]
        self.model.replace(rows)
        if self._pending_action_id is not None and self.table.select_id(self._pending_action_id):
            self._pending_action_id = None
        elif self.table.current_row() is None and (visible_rows := self.table.shown_rows()):
            self.table.select_id(visible_rows[0].id)
        self._stack.setCurrentIndex(0 if rows else 1)
        if all_actions:
            self.empty.set_texts(_("No action here"), _("Change the filter to see the others."))
        else:
            self.empty.set_texts(
                _("No action yet"),
                _(
                    "Write the objectives that the assembly voted, then what is done"
                    " for each: who, until when, and where it stands."
                ),
            )
        has_no_objectives = self._plan is not None and not self._plan.objectives
        self.empty.set_actions(
            [button(_("New objective"), on=lambda: self.edit_objective(None))] if has_no_objectives else []
        )

    # User actions

    def edit_objective(self, objective: ObjectiveRow | None) -> None:
        """Open the form of an objective, or of a new one if None."""

        def open_form() -> None:
            assert self._plan is not None
            edit_objective(self, self._plan, objective, self._show_objective)

        self._live.call_when_loaded(open_form)

    def edit_action(self, action: ActionRow | None, state: DecisionState | None = None) -> None:
        """Open the form of an action, or of a new one for the selected objective if None."""

        def open_form() -> None:
            assert self._plan is not None
            objective_id = objective.id if (objective := self._get_selected_objective()) else None
            form = partial(edit_action, self, self._plan, action, objective_id, self._show_action)
            self.run_action(self.app.committees.person_choices, partial(form, state=state))

        self._live.call_when_loaded(open_form)

    def _show_objective(self, objective_id: int) -> None:
        self._pending_objective_id = objective_id
        self._live.reload()

    def _show_action(self, action_id: int) -> None:
        self._pending_action_id = action_id
        self._live.reload()

    def preview_report(self) -> None:
        """Open the print preview of the progress report for the assembly."""
        title = get_progress_report_title()
        preview_print(
            self.context,
            self,
            lambda target, _progress: self.app.objectives.write_progress_report(target),
            title=title,
            file_name=f"{title} {self.context.today().isoformat()}.pdf",
        )

    def attach_report(self) -> None:
        """Attach the progress report to the next assembly as a document."""
        self.run_action(lambda: self.app.meetings.save_document(self.app.objectives.build_attach_report_command()))

    def build_menu(self) -> QMenu:
        """Build the menu of commands for the selected objective and the report."""
        menu, objective = PlainMenu(self), self._get_selected_objective()
        menu.addAction(_("New objective"), lambda: self.edit_objective(None))
        if objective is not None:
            menu.addAction(_("Edit the objective"), lambda: self.edit_objective(objective))
            if (vote := objective.vote) is not None:
                menu.addAction(_("Show the meeting"), lambda: self.context.go_to(MeetingRoute(vote.meeting_id)))
            menu.addAction(_("Remove (typed by mistake)"), self._remove_objective)
        menu.addSeparator()
        menu.addAction(_("Attach the page to the next assembly"), self.attach_report)
        return menu

    def _show_action_menu(self, position: QPoint, rows: Sequence[ActionRow]) -> None:
        if not rows:
            return
        menu, action = PlainMenu(self), rows[0]
        menu.addAction(_("Edit"), lambda: self.edit_action(action))
        for state in (DecisionState.IN_PROGRESS, DecisionState.DONE):
            menu.addAction(_(state.label), partial(self.set_action_state, action, state)).setEnabled(
                action.state is not state
            )
        menu.addAction(_("Drop…"), lambda: self.edit_action(action, DecisionState.DROPPED)).setEnabled(action.is_open)
        menu.addSeparator()
        menu.addAction(_("Remove (typed by mistake)"), lambda: self._remove_action(rows))
        menu.popup(position)

    def set_action_state(self, action: ActionRow, state: DecisionState) -> None:
        """Save a new state for an action, dated today."""
        command = copy_fields(SaveObjectiveAction, action, action_id=action.id, state=state, closed_on=None)
        self.run_action(partial(self.app.objectives.save_action, command))

    def _remove_action(self, rows: Sequence[ActionRow]) -> None:
        for action in rows[:1]:
            self.run_action(partial(self.app.objectives.remove_action, action.id, action.version))

    def _remove_objective(self) -> None:
        if (objective := self._get_selected_objective()) is not None:
            self.run_action(partial(self.app.objectives.remove_objective, objective.id, objective.version))
