"""Open the project forms in the demo association."""

from __future__ import annotations

from collections.abc import Callable

from secretariat.features.projects.routes import ProjectRoute
from secretariat.features.projects.service import ProjectsService
from secretariat.features.projects.ui.page import ProjectsPage
from secretariat.features.projects.ui.workflow_display import ProjectPageAction
from secretariat.features.projects.ui.workflow_step_forms import ProjectForms
from secretariat.startup.ui.main_window import MainWindow
from tests.helpers.ui.forms import FormBuilder
from tests.helpers.ui.windows import settle


def show_project(window: MainWindow, title_part: str) -> ProjectsPage:
    """Show the project whose title contains ``title_part`` and return the page."""
    rows = window.context.opened.service(ProjectsService).projects()
    window.go_to(ProjectRoute(next(row.id for row in rows if title_part in row.title)))
    settle(window)
    page = window.current_page()
    assert isinstance(page, ProjectsPage)
    return page


def _make_opener(title_part: str, action: ProjectPageAction) -> Callable[[MainWindow], None]:
    return lambda window: show_project(window, title_part).run_project_action(action)


FORMS: dict[FormBuilder, Callable[[MainWindow], None]] = {
    ProjectForms._build_application_form: lambda window: window.new_record(),
    ProjectForms.open_opinion_form: _make_opener("Réemploi", ProjectPageAction.OPINION),
    ProjectForms.open_follow_up_form: _make_opener("Jumeau", ProjectPageAction.NEWS),
    ProjectForms.open_stop_form: lambda window: show_project(window, "Données").end_project(),
}
"""The forms that accept any input; the others are in ``rare_forms``."""


def edit_project(window: MainWindow) -> int:
    page = show_project(window, "Données")
    page.edit_record()
    assert page.view.project is not None
    return page.view.project.id
