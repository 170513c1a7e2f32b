"""Objectives and actions, under the tab of meetings: objectives at the left, their actions by term at the right."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from functools import partial

from PySide6.QtCore import QPoint
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QMenu, QWidget

from secretariat.base.fields import made_from
from secretariat.base.formats import short_date
from secretariat.base.i18n import _, pgettext
from secretariat.base.text import search_key
from secretariat.directory.places import AssemblyPage, NewAction, Objectives, OneMeeting, Place
from secretariat.meetings.decisions.rules import DecisionState, Horizon
from secretariat.objectives import phrases
from secretariat.objectives.commands import SaveAction
from secretariat.objectives.printing import page_title
from secretariat.objectives.rows import ActionRow, ObjectiveRow, Plan
from secretariat.ui.context import UiContext
from secretariat.ui.draw import BarPart
from secretariat.ui.live import Live
from secretariat.ui.meetings.beside import BesidePage, Heading, below
from secretariat.ui.meetings.decision_columns import state_look
from secretariat.ui.objectives.forms import edit_action, edit_objective
from secretariat.ui.printing import preview_print
from secretariat.ui.widgets.basics import button, icon_button, label, line, row, stacked
from secretariat.ui.widgets.charts import StackBar
from secretariat.ui.widgets.chips import ChipBar
from secretariat.ui.widgets.columns import Column
from secretariat.ui.widgets.fields import SearchField
from secretariat.ui.widgets.panels import EmptyState, Panel, centred, framed
from secretariat.ui.widgets.plain import PlainMenu
from secretariat.ui.widgets.rows_model import RowsModel
from secretariat.ui.widgets.rows_view import RowsView

ALL, OPEN, LATE = "all", "open", "late"
_EVERY, _NONE = 0, -1
_WIDE = 1100


@dataclass(frozen=True, slots=True, kw_only=True)
class _Line:
    """An objective, all of them, or what belongs to none."""

    id: int
    title: str
    actions: tuple[ActionRow, ...]
    objective: ObjectiveRow | None = None


_COUNTED = (
    Column(key="title", title=lambda: _("Objective")),
    Column(key="count", title=lambda: _("Actions of the objectives"), text=lambda row: str(len(row.actions))),
    Column(key="late", title=lambda: _("Late"), text=lambda row: str(sum(each.is_late for each in row.actions))),
)


def _second(action: ActionRow) -> str:
    return " ".join(action.standing.split()) or action.objective


def _columns() -> tuple[Column, ...]:
    written = (
        Column(key="name", title=lambda: pgettext("objective", "Action"), width=200),
        Column(key="objective", title=lambda: _("Objective"), width=180),
        Column(key="horizon", title=lambda: pgettext("decision", "Horizon"), text=lambda row: _(row.horizon.label)),
        Column(key="standing", title=lambda: _("Where it stands"), width=220),
    )
    return (
        Column(
            key="name",
            title=lambda: pgettext("objective", "Action"),
            kind="two_lines",
            width=200,
            stretch=3,
            second=_second,
            written=written,
            tip=lambda row: "\n".join((row.name, row.objective, row.standing)),
        ),
        Column(
            key="responsible",
            title=lambda: _("In charge"),
            text=lambda row: row.responsible or "—",
            width=130,
            stretch=1,
        ),
        Column(
            key="due_on",
            title=lambda: pgettext("decision", "Due"),
            width=104,
            value=lambda row: row.due_on,
            text=lambda row: short_date(row.due_on) if row.due_on else "—",
            tone=lambda row: "bad" if row.is_late else "text",
        ),
        Column(
            key="state",
            title=lambda: _("State"),
            kind="pill",
            width=128,
            text=lambda row: state_look(row)[0],
            tone=lambda row: state_look(row)[1],
            sign=lambda row: state_look(row)[2],
        ),
    )


class ObjectivesPage(BesidePage):
    """It reads and writes through the application only."""

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(context, parent)
        self._plan: Plan | None = None
        self._wanted: int | None = None
        self._wanted_action: int | None = None
        aim = Column(
            key="title",
            title=lambda: _("Objective"),
            kind="two_lines",
            width=160,
            stretch=1,
            second=lambda row: phrases.tally_text(row.actions),
            tip=lambda row: row.title,
            written=_COUNTED,
        )
        self.aims = RowsView(RowsModel((aim,)), row_height=48, name=_("Objectives"))
        self.add_aim = icon_button("plus", _("New objective"), on=lambda: self.edit_objective(None), kind="secondary")
        top = Panel("surface", margins=(16, 12, 12, 12), spacing=0)
        top.add(row(label(_("Objectives"), "sub"), None, self.add_aim))
        self.lay_out(top, self.aims, self._build())
        self._live = Live(self, context, lambda app: app.objectives.plan(), self._show)
        self.aims.current_changed.connect(self._chosen)
        self.aims.activated_row.connect(lambda _row: self.resting_place().setFocus())
        self.aims.edit_asked.connect(lambda found: self.edit_objective(found.objective) if found.objective else None)
        self.aims.remove_asked.connect(lambda _rows: self._remove_objective())
        self.aims.menu_asked.connect(lambda place, _rows: self.menu().popup(place))
        self.chips.chosen.connect(lambda _key: self._show_actions())
        self.search.serve(self.table)
        self.table.activated_row.connect(self.edit_action)
        self.table.edit_asked.connect(self.edit_action)
        self.table.remove_asked.connect(self._remove)
        self.table.menu_asked.connect(self._action_menu)

    def _build(self) -> QWidget:
        self.more = icon_button("more", _("Other actions"), kind="secondary", on=lambda: below(self.menu(), self.more))
        self.paper = button(_("Page for the assembly"), icon="printer", on=self.print_page)
        self.paper.setAccessibleName(self.paper.text())
        self.add = button(_("New action"), "primary", icon="plus", on=self.new_record)
        self.heading, self.bar = Heading(self.more, self.paper, self.add), StackBar(thickness=8)
        self.details = label("", wrap=True)
        head = Panel("surface", margins=(20, 12, 20, 12), spacing=10)
        head.add(self.heading, self.details, self.bar)
        self.chips = ChipBar()
        self.chips.add_state(ALL, pgettext("decisions", "All"), 0, checked=True)
        self.chips.add_state(OPEN, pgettext("decisions", "Open"), 0)
        self.chips.add_state(LATE, _("Late"), 0)
        self.search = SearchField(_("Action, person…"), widths=(170, 216))
        self.model = RowsModel(
            _columns(),
            search=lambda row: search_key(row.name, row.responsible, row.objective, row.standing),
            group=lambda row: (list(Horizon).index(row.horizon), _(row.horizon.label)),
        )
        self.table = RowsView(self.model, row_height=46, name=_("Actions of the objectives"))
        self.table.setSelectionMode(RowsView.SelectionMode.SingleSelection)
        self.empty = EmptyState("compass", "")
        self._stack = stacked(self.table, centred(self.empty))
        body = Panel("window", margins=(20, 12, 20, 16), spacing=10)
        body.add(row(self.chips, None, self.search), (framed(self._stack), 1))
        whole = Panel("window", margins=(0,), spacing=0)
        whole.add(head, line(), (body, 1))
        return whole

    # What the window asks

    def go_to(self, place: Place) -> None:
        if isinstance(place, NewAction):
            self.new_record()
        elif isinstance(place, AssemblyPage):
            self.print_page()
        elif isinstance(place, Objectives):
            self.chips.choose(LATE if place.only_late else ALL)
            self.search.clear()
            self.aims.select_id(_EVERY)
            if place.objective_id or place.action_id:
                self._wanted, self._wanted_action = place.objective_id, place.action_id
                self._live.again()

    def search_field(self) -> SearchField:
        return self.search

    def new_record(self) -> None:
        self.edit_action(None)

    def edit_record(self) -> None:
        """The objective where the cursor is on one, else the action."""
        if self.aims.hasFocus() and (objective := self._objective()) is not None:
            self.edit_objective(objective)
        elif (action := self.table.current_row()) is not None:
            self.edit_action(action)

    def resting_place(self) -> QWidget:
        return self.add if self._stack.currentIndex() else self.table

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        is_wide = self.width() >= _WIDE
        self.paper.setText(self.paper.accessibleName() if is_wide else "")
        self.paper.setToolTip("" if is_wide else self.paper.accessibleName())

    # What is shown

    def _show(self, plan: Plan) -> None:
        self._plan = plan
        loose = tuple(each for each in plan.actions if each.objective_id is None)
        self.aims.rows_model().replace(
            [
                _Line(id=_EVERY, title=_("All objectives"), actions=plan.actions),
                *(
                    _Line(id=each.id, title=each.title, actions=each.actions, objective=each)
                    for each in plan.objectives
                ),
                *([_Line(id=_NONE, title=_("No objective"), actions=loose)] if loose else []),
            ]
        )
        if self._wanted is not None and self.aims.select_id(self._wanted):
            self._wanted = None
        elif self.aims.current_row() is None:
            self.aims.select_id(_EVERY)
        self._show_actions()

    def _chosen(self, _line: object) -> None:
        if self.aims.hasFocus():
            self.leave_editor()
        self._show_actions()

    def _objective(self) -> ObjectiveRow | None:
        chosen: _Line | None = self.aims.current_row()
        return chosen.objective if chosen is not None else None

    def _show_actions(self) -> None:
        chosen: _Line | None = self.aims.current_row()
        if chosen is None:
            return
        objective, every, tally = chosen.objective, chosen.actions, phrases.tally_text(chosen.actions)
        self.heading.title.setText(chosen.title)
        self.heading.subtitle.setText(f"{phrases.vote_text(objective)} · {tally}" if objective else tally)
        self.details.setText(objective.details if objective else "")
        self.details.setVisible(bool(self.details.text()))
        parts = {
            ALL: every,
            OPEN: [each for each in every if each.is_open],
            LATE: [each for each in every if each.is_late],
        }
        kept = [each for each in every if each.state is not DecisionState.DROPPED]
        states = [None if each.is_late else each.state for each in kept]
        tokens = ((DecisionState.DONE, "ok_fill"), (DecisionState.IN_PROGRESS, "info_fill"), (None, "bad_fill"))
        self.bar.set_parts(
            [BarPart(value=states.count(state), token=token) for state, token in tokens],
            total=len(states) or 1,
            sentence=tally,
        )
        self.bar.setVisible(bool(states))
        self.chips.set_counts({key: len(rows) for key, rows in parts.items()})
        rows = parts[self.chips.current()]
        self.model.replace(rows)
        if self._wanted_action is not None and self.table.select_id(self._wanted_action):
            self._wanted_action = None
        elif self.table.current_row() is None and (shown := self.table.shown_rows()):
            self.table.select_id(shown[0].id)
        self._stack.setCurrentIndex(0 if rows else 1)
        if every:
            self.empty.set_texts(_("No action here"), _("Change the filter to see the others."))
        else:
            self.empty.set_texts(
                _("No action yet"),
                _(
                    "Write the objectives that the assembly voted, then what is done"
                    " for each: who, until when, and where it stands."
                ),
            )
        is_bare = self._plan is not None and not self._plan.objectives
        self.empty.set_actions([button(_("New objective"), on=lambda: self.edit_objective(None))] if is_bare else [])

    # What is asked

    def edit_objective(self, objective: ObjectiveRow | None) -> None:
        """Type a new one, or change this one."""

        def open_it() -> None:
            assert self._plan is not None
            edit_objective(self, self._plan, objective, self._show_objective)

        self._live.when_shown(open_it)

    def edit_action(self, action: ActionRow | None, state: DecisionState | None = None) -> None:
        """Type a new one of the objective that is shown, or change this one."""

        def open_it() -> None:
            assert self._plan is not None
            objective_id = objective.id if (objective := self._objective()) else None
            form = partial(edit_action, self, self._plan, action, objective_id, self._show_action)
            self.do(self.app.bodies.person_choices, partial(form, state=state))

        self._live.when_shown(open_it)

    def _show_objective(self, objective_id: int) -> None:
        self._wanted = objective_id
        self._live.again()

    def _show_action(self, action_id: int) -> None:
        self._wanted_action = action_id
        self._live.again()

    def print_page(self) -> None:
        """Show the page of the assembly, to print or to keep."""
        title = page_title()
        preview_print(
            self.context,
            self,
            lambda target, _progress: self.app.objectives.print_page(target),
            title=title,
            file_name=f"{title} {self.context.today().isoformat()}.pdf",
        )

    def attach_page(self) -> None:
        """Make it a document of the next assembly."""
        self.do(lambda: self.app.meetings.save_document(self.app.objectives.page_to_attach()))

    def menu(self) -> QMenu:
        """What else may be done with the objective that is shown, and with the page."""
        menu, objective = PlainMenu(self), self._objective()
        menu.addAction(_("New objective"), lambda: self.edit_objective(None))
        if objective is not None:
            menu.addAction(_("Edit the objective"), lambda: self.edit_objective(objective))
            if (vote := objective.vote) is not None:
                menu.addAction(_("Show the meeting"), lambda: self.context.go_to(OneMeeting(vote.meeting_id)))
            menu.addAction(_("Remove (typed by mistake)"), self._remove_objective)
        menu.addSeparator()
        menu.addAction(_("Attach the page to the next assembly"), self.attach_page)
        return menu

    def _action_menu(self, place: QPoint, rows: Sequence[ActionRow]) -> None:
        if not rows:
            return
        menu, action = PlainMenu(self), rows[0]
        menu.addAction(_("Edit"), lambda: self.edit_action(action))
        for state in (DecisionState.IN_PROGRESS, DecisionState.DONE):
            menu.addAction(_(state.label), partial(self.mark, action, state)).setEnabled(action.state is not state)
        menu.addAction(_("Drop…"), lambda: self.edit_action(action, DecisionState.DROPPED)).setEnabled(action.is_open)
        menu.addSeparator()
        menu.addAction(_("Remove (typed by mistake)"), lambda: self._remove(rows))
        menu.popup(place)

    def mark(self, action: ActionRow, state: DecisionState) -> None:
        """Give an action another state, today."""
        command = made_from(SaveAction, action, action_id=action.id, state=state, closed_on=None)
        self.do(partial(self.app.objectives.save_action, command))

    def _remove(self, rows: Sequence[ActionRow]) -> None:
        for each in rows[:1]:
            self.do(partial(self.app.objectives.remove_action, each.id, each.version))

    def _remove_objective(self) -> None:
        if (objective := self._objective()) is not None:
            self.do(partial(self.app.objectives.remove_objective, objective.id, objective.version))
