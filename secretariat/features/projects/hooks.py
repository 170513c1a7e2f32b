"""Register what the projects feature contributes to the rest of the program."""

from __future__ import annotations

from typing import TYPE_CHECKING

from secretariat.core.i18n import N_
from secretariat.features.projects import FEATURE
from secretariat.features.projects.routes import NewProjectRoute, ProjectsRoute
from secretariat.hookspecs.palette import PALETTE_COMMANDS, PaletteCommand
from secretariat.hookspecs.window import PAGES, PageSpec, Tab

if TYPE_CHECKING:
    from secretariat.features.projects.ui import ProjectsPage


def _load_page() -> type[ProjectsPage]:
    from secretariat.features.projects.ui import ProjectsPage

    return ProjectsPage


PAGES.add(
    FEATURE,
    PageSpec(key="projects", tab=Tab.NETWORK, label=N_("Projects"), routes=(ProjectsRoute,), load=_load_page),
    order=20,
)


@PALETTE_COMMANDS.implement(FEATURE, order=75)
def _list_palette_commands() -> list[PaletteCommand]:
    return [
        PaletteCommand(
            title=N_("Labelled projects"),
            keywords=N_("project labelling label certificate"),
            icon="tag",
            route=ProjectsRoute(),
        ),
        PaletteCommand(
            title=N_("New project"), keywords=N_("projects labelling file call"), icon="plus", route=NewProjectRoute()
        ),
    ]
