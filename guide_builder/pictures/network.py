"""Stage the activity report, commissions, volunteering, grants, projects, charters and the press."""

from __future__ import annotations

from guide_builder.scene import Scene, Subject, picture
from secretariat.core.routes import CommitteeRoute, YearReportRoute
from secretariat.features.charters.routes import ChartersRoute
from secretariat.features.grants.routes import GrantsRoute
from secretariat.features.press.routes import PressRoute
from secretariat.features.projects.routes import ProjectsRoute
from secretariat.features.volunteering.routes import VolunteerHoursRoute

_WIDE = (1366, 720)  # a narrower window hides the panel beside the list


@picture("rapport-activite")
def activity_report(scene: Scene) -> Subject:
    scene.go_to(YearReportRoute())
    return scene.page


@picture("commissions", on="cluster")
def commission(scene: Scene) -> Subject:
    scene.go_to(CommitteeRoute())
    return scene.crop(scene.page, height=440)


@picture("benevolat", on="cluster", size=_WIDE)
def volunteer_hours(scene: Scene) -> Subject:
    scene.go_to(VolunteerHoursRoute())
    return scene.crop(scene.page, height=440)


@picture("subventions", on="cluster", size=_WIDE)
def grant(scene: Scene) -> Subject:
    scene.go_to(GrantsRoute(1))  # last year's main grant, which has payments and a file on any date
    return scene.page


@picture("projets", on="cluster", size=_WIDE)
def project(scene: Scene) -> Subject:
    scene.go_to(ProjectsRoute())
    return scene.page


@picture("chartes", on="cluster", size=_WIDE)
def charter(scene: Scene) -> Subject:
    scene.go_to(ChartersRoute())
    return scene.page


@picture("presse", on="cluster", size=_WIDE)
def press_contacts(scene: Scene) -> Subject:
    scene.go_to(PressRoute())
    scene.select_row(0)
    return scene.crop(scene.page, height=440)
