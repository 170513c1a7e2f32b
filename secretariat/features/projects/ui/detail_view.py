"""Show one project: heading, workflow steps and cards."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date

from PySide6.QtCore import Signal
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QApplication, QBoxLayout, QFrame

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import join_details
from secretariat.features.projects import text as projects_text
from secretariat.features.projects.rows import LabelRulesRow, OpinionRow, ProjectRow
from secretariat.features.projects.ui import workflow_display
from secretariat.features.projects.ui.detail_cards import (
    build_application_card,
    build_committee_card,
    build_follow_up_card,
    build_opinion_card,
    build_project_deadlines_card,
    build_scores_card,
)
from secretariat.features.projects.ui.workflow_display import ProjectPageAction
from secretariat.ui.kit.master_detail_page import DetailHeading
from secretariat.ui.permissions import restrict
from secretariat.ui.widgets.basic_controls import (
    Pill,
    button,
    clear_layout,
    column,
    divider_line,
    fill_layout,
    icon_button,
    set_layout_spacing,
    show_added_widgets,
)
from secretariat.ui.widgets.layout_containers import CardPanel, Panel, ScrollColumn
from secretariat.ui.widgets.progress_stepper import ProgressStepper

_RIGHT_WIDTH = 320
_STACKED_BELOW = 820
_UNLIMITED_WIDTH = 16_777_215  # Qt's QWIDGETSIZE_MAX


@dataclass(frozen=True, slots=True, kw_only=True)
class ProjectsPageData:
    """Hold all data displayed by the projects page."""

    projects: tuple[ProjectRow, ...]
    rules: LabelRulesRow
    currency: str
    today: date


class ProjectView(QFrame):
    """Show a project; ``action_requested`` carries an action name and its review or follow-up."""

    action_requested = Signal(str, object)
    news_removed = Signal(object)

    def __init__(self) -> None:
        super().__init__()
        self.setProperty("panel", "window")
        self.project: ProjectRow | None = None
        self._shown_state: object = None
        self._next_action = ProjectPageAction.EDIT

        self.pill = Pill()
        self.more = icon_button("more", _("Other actions"), kind="secondary")
        self.documents_button = button(_("Documents"), icon="file")
        self.documents_button.setAccessibleName(_("Documents"))
        self.main = button("", "primary", on=lambda: self._request_action(self._next_action))
        self.heading = DetailHeading(self.more, self.documents_button, self.main, pill=self.pill)

        self.rail = ProgressStepper()
        self.rail.chosen.connect(lambda name: self._request_action(ProjectPageAction[name]))
        head = Panel("surface", margins=(20, 12, 20, 12), spacing=14)
        head.add(self.heading, self.rail)

        self._left = Panel("window", margins=(0,), spacing=12)
        self._right = Panel("window", margins=(0,), spacing=12)
        self._columns = QBoxLayout(QBoxLayout.Direction.TopToBottom)
        set_layout_spacing(self._columns, spacing=16)
        fill_layout(self._columns, (self._left, 1), self._right)

        body = Panel("window", margins=(20, 12, 20, 16), spacing=0)
        body.add(self._columns)
        self._scroller = ScrollColumn(body)
        self.setLayout(column(head, divider_line(), (self._scroller, 1), spacing=0))

    def show_project(self, project: ProjectRow, loaded: ProjectsPageData) -> None:
        """Display a project, rebuilding the cards only if something changed."""
        if self._shown_state == (project, loaded.rules, loaded.today):
            return

        if self.project is None or self.project.id != project.id:
            self._scroller.verticalScrollBar().setValue(0)
        self.project = project
        self._shown_state = (project, loaded.rules, loaded.today)

        self.heading.title.setText(project.title)
        self._update_heading()
        self.rail.set_steps(workflow_display.build_project_steps(project, loaded.today))
        self._next_action = workflow_display.choose_next_project_action(project, loaded.today)
        self.main.setText(_(self._next_action.value))
        restrict(self._next_action.permission, self.main)

        # The cards are about to be deleted, so none may keep the focus.
        focused = QApplication.focusWidget()
        if focused is not None and self._scroller.isAncestorOf(focused):
            self.main.setFocus()

        opinions = [opinion for opinion in project.opinions if opinion.figures or opinion.is_awaited]
        left = self._build_main_cards(project, opinions, loaded.currency)
        right = self._build_side_cards(project, opinions, loaded)
        for side, side_cards in ((self._left, left), (self._right, right)):
            clear_layout(side.content)
            side.add(*side_cards, None)
            show_added_widgets(side.content)
        self._right.setVisible(bool(right))

    def _build_main_cards(self, project: ProjectRow, opinions: Sequence[OpinionRow], currency: str) -> list[CardPanel]:
        """Build the left column: the last opinion, the follow-up, the application and marks, then older opinions."""
        on_action = self._request_action
        cards = []
        if opinions:
            cards.append(build_opinion_card(project, opinions[-1], on_action))
        if project.granted_on or (project.label is not None and (project.label.notified_on or project.follow_ups)):
            cards.append(build_follow_up_card(project, currency, on_action, self.news_removed.emit))

        application = build_application_card(project, currency, on_action)
        if project.granted_on is not None:
            cards.append(application)
        elif opinions:
            cards += [build_scores_card(project, on_action), application]
        else:
            cards += [application, build_scores_card(project, on_action)]

        return cards + [build_opinion_card(project, opinion, on_action) for opinion in reversed(opinions[:-1])]

    def _build_side_cards(
        self, project: ProjectRow, opinions: Sequence[OpinionRow], loaded: ProjectsPageData
    ) -> list[CardPanel]:
        cards = []
        if project.days is not None and project.granted_on is None:
            cards.append(build_project_deadlines_card(project, loaded.rules.delays, loaded.today))
        if opinions:
            cards.append(build_committee_card(opinions[-1], self._request_action))
        return cards

    def _request_action(self, action: ProjectPageAction, target: object = None) -> None:
        self.action_requested.emit(action.name, target)

    @property
    def _is_narrow(self) -> bool:
        return self.width() < _STACKED_BELOW

    def _update_heading(self) -> None:
        """Show the state as a pill or, in a narrow window, in the subtitle."""
        is_narrow = self._is_narrow
        self.documents_button.setText("" if is_narrow else _("Documents"))
        self.documents_button.setToolTip(_("Documents") if is_narrow else "")
        project = self.project
        if project is None:
            return

        if is_narrow:
            self.pill.set_state("")
            state = projects_text.format_project_state(project)
        else:
            self.pill.set_state(*workflow_display.get_project_state_pill(project))
            state = ""
        self.heading.subtitle.setText(join_details(state, project.carrier, projects_text.format_project_call(project)))

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Refit the heading, and stack the two columns when the view is narrow."""
        super().resizeEvent(event)
        is_narrow = self._is_narrow
        self._update_heading()
        self._columns.setDirection(QBoxLayout.Direction.TopToBottom if is_narrow else QBoxLayout.Direction.LeftToRight)
        self._right.setMinimumWidth(0 if is_narrow else _RIGHT_WIDTH)
        self._right.setMaximumWidth(_UNLIMITED_WIDTH if is_narrow else _RIGHT_WIDTH)
