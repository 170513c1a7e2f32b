"""The ways to the forms of projects and objectives, in the demonstration."""

from __future__ import annotations

from collections.abc import Callable

from secretariat.directory.places import Objectives, OneProject
from secretariat.ui.main_window import MainWindow
from secretariat.ui.objectives.page import ObjectivesPage
from secretariat.ui.projects.forms import Forms
from secretariat.ui.projects.page import ProjectsPage
from secretariat.ui.projects.words import Ask
from tests.ui.forms import FormBuilder
from tests.ui.windows import settle


def project(window: MainWindow, words: str) -> ProjectsPage:
    """The page on the project whose title has these words."""
    rows = window.context.opened.projects.projects()
    window.go_to(OneProject(next(each.id for each in rows if words in each.title)))
    settle(window)
    page = window.current_page()
    assert isinstance(page, ProjectsPage)
    return page


def objectives(window: MainWindow) -> ObjectivesPage:
    window.go_to(Objectives())
    settle(window)
    page = window.current_page()
    assert isinstance(page, ObjectivesPage)
    return page


def _asking(begins: str, ask: Ask) -> Callable[[MainWindow], None]:
    return lambda window: project(window, begins).ask(ask)


FORMS: dict[FormBuilder, Callable[[MainWindow], None]] = {
    Forms.file: lambda window: window.new_record(),
    Forms.opinion: _asking("Réemploi", Ask.OPINION),
    Forms.news: _asking("Jumeau", Ask.NEWS),
    Forms.stop: lambda window: project(window, "Données").end(),
}
"""Those that take anything; the others are in ``rare_ways``."""


def an_objective(window: MainWindow) -> None:
    objectives(window).edit_objective(None)


def edit_project(window: MainWindow) -> int:
    page = project(window, "Données")
    page.edit_record()
    assert page.view.project is not None
    return page.view.project.id


def edit_action(window: MainWindow) -> int:
    page = objectives(window)
    row = min(page.table.shown_rows(), key=lambda each: each.id)
    page.table.activated_row.emit(row)
    return int(row.id)
