"""Show labelled projects grouped by stage, and the selected one."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial
from pathlib import Path
from typing import Any

from PySide6.QtCore import QPoint
from PySide6.QtWidgets import QMenu, QWidget

from secretariat.application import Application
from secretariat.core.i18n import _, for_document
from secretariat.core.roles import Permission
from secretariat.core.routes import MemberRoute, Route
from secretariat.features.mail.routes import MailingRoute
from secretariat.features.meetings.routes import LiveMeetingRoute, MeetingRoute, MeetingStep
from secretariat.features.members.rows import PayerRow
from secretariat.features.projects.routes import (
    LabelRulesRoute,
    NewProjectRoute,
    NotifyOpinionsRoute,
    ProjectRoute,
    RequestProjectNewsRoute,
)
from secretariat.features.projects.rows import FollowUpRow, ProjectRow, ReviewRow
from secretariat.features.projects.rules import UNJUDGED_STAGES, ProjectStage
from secretariat.features.projects.service import ProjectsService
from secretariat.features.projects.ui.detail_view import ProjectsPageData, ProjectView
from secretariat.features.projects.ui.project_list import (
    build_project_list_column,
    build_project_search_key,
    get_project_group,
)
from secretariat.features.projects.ui.schedule_form import ScheduleChoices
from secretariat.features.projects.ui.workflow_display import ProjectPageAction
from secretariat.features.projects.ui.workflow_step_forms import ProjectForms
from secretariat.ui.context import UiContext
from secretariat.ui.kit.master_detail_page import MasterDetailPage
from secretariat.ui.kit.menus import popup_under_button
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.pdf_output import preview_print
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.basic_controls import button, make_stack
from secretariat.ui.widgets.empty_state import EmptyState
from secretariat.ui.widgets.layout_containers import Panel, make_centred_panel
from secretariat.ui.widgets.page_header import PageHeader
from secretariat.ui.widgets.search_field import SearchField
from secretariat.ui.widgets.table_model import RowTableModel
from secretariat.ui.widgets.table_view import RowTableView

_ALWAYS_POSSIBLE_ACTIONS = (
    ProjectPageAction.EDIT,
    ProjectPageAction.AGAIN,
    ProjectPageAction.ADMIT,
    ProjectPageAction.RESUME,
    ProjectPageAction.MEETING,
    ProjectPageAction.SITTING,
)


def _load_page_data(app: Application) -> ProjectsPageData:
    return ProjectsPageData(
        projects=app.service(ProjectsService).projects(),
        rules=app.service(ProjectsService).rules(),
        currency=app.association.detail().currency,
        today=app.today,
    )


def _load_schedule_choices(app: Application) -> ScheduleChoices:
    service = app.service(ProjectsService)
    return ScheduleChoices(
        meetings=service.open_meetings(),
        committees=app.committees.committees(),
        last_committee_id=service.last_committee(),
        people=app.committees.person_choices(),
    )


class ProjectsPage(MasterDetailPage):
    """List projects and run the workflow actions on the selected one."""

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(context, parent)
        self._loaded: ProjectsPageData | None = None
        self._pending_id: int | None = None

        self.search = SearchField(_("Project, leader…"))
        self.add = button(_("New project"), "primary", icon="plus", on=self.new_record, tip="Ctrl+N")
        header = PageHeader(_("Projects"), export=self.export_rows)
        header.add_main_action(self.add)

        self.model = RowTableModel(
            (build_project_list_column(),),
            search=build_project_search_key,
            group=get_project_group,
        )
        self.table = RowTableView(self.model, row_height=48, name=_("Labelled projects"))
        self.view = ProjectView()
        self.empty = EmptyState("tag", "")
        self._empty_page = make_centred_panel(self.empty, "window")
        self._stack = make_stack(self._empty_page, self.view)

        top = Panel("surface", margins=(12,), spacing=0)
        top.add(self.search)
        self.rules = button(_("Grid and deadlines"), "link", on=self.edit_rules, tip=_("Label rules"))
        self.build_layout(header, top, self.table, self._stack, self.rules)
        self._live = LiveQuery(self, context, _load_page_data, self._show_data)
        self._connect()

    def _connect(self) -> None:
        self.search.connect_table(self.table)
        self.model.shown_changed.connect(self._restore_selection)
        self.table.current_changed.connect(self._on_current_changed)
        self.table.activated_row.connect(lambda _row: self.view.main.setFocus())
        self.table.edit_requested.connect(lambda _row: self.edit_record())
        self.table.remove_requested.connect(lambda _rows: self._remove())
        self.table.menu_requested.connect(self._show_context_menu)

        self.view.action_requested.connect(lambda name, about: self.run_project_action(ProjectPageAction[name], about))
        self.view.news_removed.connect(self._remove_news)
        self.view.more.clicked.connect(lambda: popup_under_button(self.build_actions_menu(), self.view.more))
        self.view.documents_button.clicked.connect(
            lambda: popup_under_button(self.build_documents_menu(), self.view.documents_button)
        )

    # Page interface

    def go_to(self, route: Route) -> None:
        """Open the project, the new project form or the label rules, depending on the route."""
        match route:
            case ProjectRoute(project_id):
                self.leave_editor()
                self._show_project(project_id)
            case NewProjectRoute():
                self.new_record()
            case LabelRulesRoute():
                self.edit_rules()

    def search_field(self) -> SearchField:
        return self.search

    @needs(Permission.SECRETARIAT)
    def new_record(self) -> None:
        self._edit_application(None)

    @needs(Permission.SECRETARIAT)
    def edit_record(self) -> None:
        self.run_project_action(ProjectPageAction.EDIT)

    @needs(Permission.SECRETARIAT)
    def edit_rules(self) -> None:
        """Open the form of the scoring grid and lead times."""
        self._live.call_when_loaded(lambda: self._create_forms().open_rules_form())

    def get_default_focus_widget(self) -> QWidget:
        return self.table if self.view.project is None else self.view.main

    # Display

    def _show_data(self, loaded: ProjectsPageData) -> None:
        self._loaded = loaded
        self.model.replace(loaded.projects)
        self._restore_selection()

    def _show_project(self, project_id: int) -> None:
        self._pending_id = project_id
        self.search.clear()
        self._live.reload()

    def _restore_selection(self) -> None:
        """Select the pending project, else the previously shown one, else the first."""
        if self._loaded is None:
            return

        rows = self.table.shown_rows()
        previous = self.view.project
        if self._pending_id is not None and self.table.select_id(self._pending_id):
            self._pending_id = None
        elif rows and self.table.current_row() is None:
            is_restored = previous is not None and self.table.select_id(previous.id)
            if not is_restored:
                self.table.select_id(rows[0].id)
        self._on_current_changed(self.table.current_row())

    def _on_current_changed(self, project: ProjectRow | None) -> None:
        if self._loaded is None:
            return

        if project is not None:
            if self.table.hasFocus() and self.view.project is not None and self.view.project.id != project.id:
                self.leave_editor()
            self.view.show_project(project, self._loaded)
        elif self.table.shown_rows():
            return  # a group heading is selected
        elif self._loaded.projects:
            self.empty.set_texts(_("No project matches"), _("Change the search or the filter."))
            self.empty.set_actions([button(_("Show all projects"), on=self.search.clear)])
        else:
            self.empty.set_texts(
                _("No project yet"),
                _("Add a project that is applying for your label, or that already has it."),
            )
            self.empty.set_actions([button(_("New project"), on=self.new_record)])
        self._stack.setCurrentWidget(self._empty_page if project is None else self.view)

    def _show_context_menu(self, position: QPoint, rows: Sequence[ProjectRow]) -> None:
        if rows:
            self.build_actions_menu().popup(position)

    def _get_shown_project(self) -> ProjectRow | None:
        return self.view.project if self._stack.currentWidget() is self.view else None

    def _create_forms(self) -> ProjectForms:
        assert self._loaded is not None
        return ProjectForms(self, self._loaded)

    # Project actions

    def run_project_action(self, action: ProjectPageAction, target: Any = None) -> None:
        """Run an action on the displayed project, or explain which step must come first."""
        project = self._get_shown_project()
        app = self.app
        if project is None or not self.context.check_permission(action.permission):
            return

        opinion = project.current_opinion
        forms = self._create_forms()
        if obstacle := _find_obstacle(project, action):
            self.context.notify(obstacle, kind="refused")
        elif action in (ProjectPageAction.EDIT, ProjectPageAction.AGAIN):
            self._edit_application(project, is_copy=action is ProjectPageAction.AGAIN)
        elif action is ProjectPageAction.ADMIT:
            self.run_action(partial(app.service(ProjectsService).admit, project.id))
        elif action is ProjectPageAction.RESUME:
            self.run_action(partial(app.service(ProjectsService).resume, project.id))
        elif action is ProjectPageAction.RAPPORTEURS or (action is ProjectPageAction.MARKS and not project.reviews):
            self.run_action(app.committees.person_choices, partial(forms.open_rapporteurs_form, project))
        elif action is ProjectPageAction.MARKS:
            next_review: ReviewRow = next(
                (review for review in project.reviews if not review.marks), project.reviews[0]
            )
            forms.open_marks_form(project, target or next_review)
        elif action is ProjectPageAction.SCHEDULE:
            self.run_action(partial(_load_schedule_choices, app), partial(forms.open_schedule_form, project))
        elif action is ProjectPageAction.OPINION:
            forms.open_opinion_form(project)
        elif action is ProjectPageAction.NEWS:
            forms.open_follow_up_form(project, target)
        elif action is ProjectPageAction.MAILING and opinion is not None and opinion.mailing_id is not None:
            self.context.go_to(MailingRoute(opinion.mailing_id))
        elif action is ProjectPageAction.NOTIFY and opinion is not None:
            self._compose_notifications(opinion.meeting_id, project.id)
        elif project.opinions:
            meeting_id = (opinion or project.opinions[-1]).meeting_id
            route = LiveMeetingRoute(meeting_id) if action is ProjectPageAction.SITTING else MeetingRoute(meeting_id)
            self.context.go_to(route)

    def _edit_application(self, project: ProjectRow | None, *, is_copy: bool = False) -> None:
        app = self.app

        def open_form(choices: tuple[Sequence[PayerRow], str]) -> None:
            self._create_forms().open_application_form(project, choices, self._show_project, is_copy=is_copy)

        self._live.call_when_loaded(
            lambda: self.run_action(lambda: (app.dues.payers(), app.association.detail().territory), open_form)
        )

    def _compose_notifications(self, meeting_id: int, project_id: int) -> None:
        """Assign numbers to the meeting's labels if needed, then open the mail composer."""
        assert self._loaded is not None
        route = NotifyOpinionsRoute(meeting_id, project_id)
        if any(project.awaits_number(meeting_id) for project in self._loaded.projects):
            self.run_action(
                partial(self.app.service(ProjectsService).issue_attestations, meeting_id),
                lambda _numbers: self.context.go_to(route),
            )
        else:
            self.context.go_to(route)

    @needs(Permission.SECRETARIAT)
    def end_project(self) -> None:
        """Open the form that ends the displayed project."""
        if (project := self._get_shown_project()) is not None:
            self._create_forms().open_stop_form(project)

    @needs(Permission.SECRETARIAT)
    def _remove(self) -> None:
        if (project := self._get_shown_project()) is not None:
            self.run_action(partial(self.app.service(ProjectsService).remove, project.id, project.version))

    @needs(Permission.SECRETARIAT)
    def _remove_news(self, news: FollowUpRow) -> None:
        self.run_action(partial(self.app.service(ProjectsService).remove_follow_up, news.id, news.version))

    def build_actions_menu(self) -> QMenu:
        """Build the menu of secondary actions on the displayed project."""
        menu = PlainMenu(self)
        project = self._get_shown_project()
        go_to = self.context.go_to
        if project is None:
            return menu

        stage = project.stage
        menu.addAction(_(ProjectPageAction.EDIT.value), self.edit_record)
        menu.addAction(_("Show the project leader"), lambda: go_to(MemberRoute(project.carrier_id)))

        if stage is ProjectStage.REVIEW:
            menu.addAction(
                _(ProjectPageAction.SCHEDULE.value),
                lambda: self.run_project_action(ProjectPageAction.SCHEDULE),
                needs=Permission.SECRETARIAT,
            )
        if stage is ProjectStage.SCHEDULED:
            menu.addAction(
                _("Take off the agenda"),
                lambda: self.run_action(partial(self.app.service(ProjectsService).unschedule, project.id)),
            )
        if stage is ProjectStage.FOLLOWED:
            menu.addAction(
                _("Request an update…"),
                lambda: go_to(RequestProjectNewsRoute(project.id)),
                needs=Permission.SECRETARIAT,
            )
        menu.addAction(
            _("Submit for another call…"),
            lambda: self.run_project_action(ProjectPageAction.AGAIN),
            needs=Permission.SECRETARIAT,
        )

        menu.addSeparator()
        if project.stop is None and project.labelled_on is not None:
            menu.addAction(_("Withdraw the label"), self.end_project)
        elif stage in (ProjectStage.RECEIVED, ProjectStage.REVIEW, ProjectStage.READY):
            menu.addAction(_("Stop the project…"), self.end_project)
        if not project.opinions:
            menu.addAction(_("Remove (typed by mistake)"), self._remove)
        return menu

    def build_documents_menu(self) -> QMenu:
        """Build the menu of the displayed project's printable documents."""
        menu = PlainMenu(self)
        project = self._get_shown_project()
        service = self.app.service(ProjectsService)
        if project is None:
            return menu

        def add_document(title: str, name: str, write: Callable[[Path], object], *, is_available: bool = True) -> None:
            action = menu.addAction(title, lambda: self._preview_document(title, name, write))
            action.setVisible(is_available)

        label = project.label
        has_certificate = label is not None and bool(label.number) and project.stop is None
        print_certificate = partial(service.print_attestation, project.id)
        add_document(_("Label certificate"), project.title, print_certificate, is_available=has_certificate)
        add_document(_("Grid for the committee"), project.title, partial(service.print_grid, project.id))

        opinion = project.current_opinion

        # Without an opinion there is no meeting, and the two entries below are hidden or disabled.
        def print_undertaking(target: Path) -> None:
            assert opinion is not None
            service.print_undertaking(opinion.meeting_id, target)

        def open_minutes() -> None:
            assert opinion is not None
            self.context.go_to(MeetingRoute(opinion.meeting_id, MeetingStep.MINUTES))

        day = opinion.given_on.isoformat() if opinion else ""
        add_document(_("Confidentiality agreement"), day, print_undertaking, is_available=opinion is not None)
        minutes_action = menu.addAction(_("Minutes"), open_minutes)
        minutes_action.setEnabled(opinion is not None and opinion.figures is not None)
        return menu

    def _preview_document(self, title: str, name: str, write: Callable[[Path], object]) -> None:
        preview_print(
            self.context,
            self,
            lambda target, _progress: write(target),
            title=title,
            file_name=f"{for_document(title)} - {name}.pdf",
            progress_title=title,
        )


def _find_obstacle(project: ProjectRow, action: ProjectPageAction) -> str:
    """Return why an action is not possible now, or an empty string."""
    stage = project.stage
    opinion = project.current_opinion
    if action in _ALWAYS_POSSIBLE_ACTIONS:
        return ""

    if project.stop is not None:
        return _("“{title}” was stopped. Resume it first.", title=project.title)
    if stage is ProjectStage.RECEIVED:
        return _("First decide whether the application for “{title}” is admissible.", title=project.title)

    if action in (ProjectPageAction.RAPPORTEURS, ProjectPageAction.MARKS) and stage not in UNJUDGED_STAGES:
        return _("The committee has voted, so the scores can no longer be changed.")
    if action is ProjectPageAction.OPINION and (opinion is None or stage is ProjectStage.READY):
        return _("“{title}” is not on any agenda. Submit it to the committee first.", title=project.title)
    if action is ProjectPageAction.NEWS and project.labelled_on is None:
        return _("“{title}” is not labelled: there is nothing to follow up.", title=project.title)
    return ""
