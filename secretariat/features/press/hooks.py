"""Register what the press feature contributes to the rest of the program."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from types import ModuleType
from typing import TYPE_CHECKING

from secretariat.core.i18n import N_
from secretariat.features.mail.composer_hookspecs import COMPOSER_LETTERS
from secretariat.features.mail.hookspecs import MAILING_KINDS, MailingKind
from secretariat.features.mail.routes import ComposerRoute
from secretariat.features.press import FEATURE
from secretariat.features.press.routes import NewPressReleaseRoute, PressRoute, SendPressReleaseRoute
from secretariat.features.reports.hookspecs import REPORT_FIGURES, ReportContribution
from secretariat.hookspecs.database import MODELS
from secretariat.hookspecs.demo import DEMO_STEPS
from secretariat.hookspecs.palette import PALETTE_COMMANDS, PaletteCommand
from secretariat.hookspecs.people import EXTERNAL_PEOPLE, PERSONAL_DATA, ExternalPerson
from secretariat.hookspecs.window import PAGES, PageSpec, Tab

if TYPE_CHECKING:
    from collections.abc import Callable

    from sqlalchemy.orm import Session

    from secretariat.application import Application
    from secretariat.db.personal_data import PersonalDataSpec
    from secretariat.demo.context import DemoContext
    from secretariat.features.mail.correspondence import Correspondence
    from secretariat.ui.context import UiContext
    from secretariat.ui.page_base import Page


@MODELS.implement(FEATURE)
def _import_models() -> list[ModuleType]:
    from secretariat.features.press import models

    return [models]


@REPORT_FIGURES.implement(FEATURE)
def _describe_report_figures() -> ReportContribution:
    from secretariat.features.press.figures import REPORT_CONTRIBUTION

    return REPORT_CONTRIBUTION


@EXTERNAL_PEOPLE.implement(FEATURE, order=10)
def _list_external_people(session: Session) -> Iterable[ExternalPerson]:
    from secretariat.features.press.queries import iter_contacts_as_people

    return iter_contacts_as_people(session)


@PERSONAL_DATA.implement(FEATURE)
def _declare_personal_data() -> Iterable[PersonalDataSpec]:
    from secretariat.features.press.models import PERSONAL_DATA_SPECS

    return PERSONAL_DATA_SPECS


@DEMO_STEPS.implement(FEATURE, order=63)
def _create_earlier_demo_coverage(demo: DemoContext) -> None:
    from secretariat.features.press.demo import create_earlier_coverage

    if demo.is_full:
        create_earlier_coverage(demo.app, demo.profile, demo.today)


@DEMO_STEPS.implement(FEATURE, order=87)
def _create_demo_press(demo: DemoContext) -> None:
    from secretariat.features.press.demo import create_demo_press

    create_demo_press(demo.app, demo.profile, demo.today, is_full_demo=demo.is_full)


def _load_page() -> Callable[[UiContext], Page]:
    from secretariat.features.press.ui import PressPage

    return PressPage


PAGES.add(
    FEATURE, PageSpec(key="press", tab=Tab.MAIL, label=N_("Press"), routes=(PressRoute,), load=_load_page), order=40
)


@MAILING_KINDS.implement(FEATURE, order=80)
def _list_mailing_kinds() -> Sequence[MailingKind]:
    from secretariat.features.press.mailing_kinds import KINDS

    return KINDS


@COMPOSER_LETTERS.implement(FEATURE)
def _load_letters(app: Application, route: ComposerRoute, _added: Mapping[int, str]) -> Correspondence | None:
    if not isinstance(route, SendPressReleaseRoute):
        return None
    from secretariat.features.press.letters import PressDocumentsService

    return app.service(PressDocumentsService).build_letters(route.release_id)


@PALETTE_COMMANDS.implement(FEATURE, order=100)
def _list_palette_commands() -> list[PaletteCommand]:
    return [
        PaletteCommand(
            title=N_("Press"),
            keywords=N_("journalists media newspapers radio"),
            icon="people",
            route=PressRoute("contacts"),
        ),
        PaletteCommand(
            title=N_("New press release"),
            keywords=N_("releases journalists embargo"),
            icon="send",
            route=NewPressReleaseRoute(),
        ),
        PaletteCommand(
            title=N_("Press mentions"),
            keywords=N_("articles press review published coverage"),
            icon="globe",
            route=PressRoute("coverage"),
        ),
    ]
