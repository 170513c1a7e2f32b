"""Register what the press feature contributes to the rest of the program."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import TYPE_CHECKING

from secretariat.core.i18n import N_
from secretariat.features.mail.composer_hookspecs import COMPOSER_LETTERS
from secretariat.features.mail.routes import ComposerRoute
from secretariat.features.press import FEATURE
from secretariat.features.press.routes import COVERAGE_PART, PressRoute, WriteToPressRoute
from secretariat.hookspecs.palette import PALETTE_COMMANDS, PaletteCommand
from secretariat.hookspecs.people import EXTERNAL_PEOPLE, ExternalPerson
from secretariat.hookspecs.window import PAGES, PageSpec, Tab

if TYPE_CHECKING:
    from collections.abc import Callable

    from sqlalchemy.orm import Session

    from secretariat.application import Application
    from secretariat.features.mail.correspondence import Correspondence
    from secretariat.ui.context import UiContext
    from secretariat.ui.page_base import Page


@EXTERNAL_PEOPLE.implement(FEATURE, order=10)
def _list_external_people(session: Session) -> Iterable[ExternalPerson]:
    from secretariat.features.press.queries import iter_contacts_as_people

    return iter_contacts_as_people(session)


def _load_page() -> Callable[[UiContext], Page]:
    from secretariat.features.press.ui.page import PressPage

    return PressPage


PAGES.add(
    FEATURE, PageSpec(key="press", tab=Tab.MAIL, label=N_("Press"), routes=(PressRoute,), load=_load_page), order=40
)


@COMPOSER_LETTERS.implement(FEATURE)
def _load_letters(app: Application, route: ComposerRoute, _added: Mapping[int, str]) -> Correspondence | None:
    if not isinstance(route, WriteToPressRoute):
        return None

    from secretariat.features.press.letters import PressLettersService

    return app.service(PressLettersService).build_letters(route.contact_ids)


@PALETTE_COMMANDS.implement(FEATURE, order=100)
def _list_palette_commands() -> list[PaletteCommand]:
    return [
        PaletteCommand(
            title=N_("Press"),
            keywords=N_("journalists media newspapers radio"),
            icon="people",
            route=PressRoute(),
        ),
        PaletteCommand(
            title=N_("Write to the press"),
            keywords=N_("press releases send"),
            icon="send",
            route=WriteToPressRoute(),
        ),
        PaletteCommand(
            title=N_("Press mentions"),
            keywords=N_("articles press review published coverage"),
            icon="globe",
            route=PressRoute(COVERAGE_PART),
        ),
    ]
