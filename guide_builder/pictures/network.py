"""Stage the activity report, commissions, volunteering, grants, projects, charters and the press."""

from __future__ import annotations

from contextlib import closing

import pypdfium2
from PIL import Image, ImageQt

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


@picture("rapport-imprime", on="cluster")
def printed_activity_report(scene: Scene) -> Subject:
    """Lay side by side the cover, the key figures and a page of charts."""
    scene.go_to(YearReportRoute())
    scene.click("PDF")
    with closing(pypdfium2.PdfDocument(scene.get_previewed_pdf())) as document:
        pages = [document[index].render(scale=0.85).to_pil() for index in (0, 1, len(document) - 2)]

    width, height = pages[0].size
    sheet = Image.new("RGB", (3 * width + 4, height), "silver")
    for index, page in enumerate(pages):
        sheet.paste(page, (index * (width + 2), 0))
    return ImageQt.toqpixmap(sheet)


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
