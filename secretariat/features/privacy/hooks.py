"""Register what the privacy feature contributes to the rest of the program."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from datetime import datetime
from types import ModuleType
from typing import TYPE_CHECKING

from secretariat.core.i18n import N_
from secretariat.features.mail.hookspecs import MAILING_KINDS, MailingKind
from secretariat.features.privacy import FEATURE
from secretariat.features.privacy.routes import DataRequestsRoute, PeopleToEraseRoute, PersonalDataRoute
from secretariat.hookspecs.cli import CLI_COMMANDS, CliCommands, Subparsers
from secretariat.hookspecs.dashboard import TODO_ITEMS, TodoItem
from secretariat.hookspecs.database import MODELS
from secretariat.hookspecs.demo import DEMO_STEPS
from secretariat.hookspecs.palette import PALETTE_COMMANDS, PaletteCommand
from secretariat.hookspecs.people import PERSONAL_DATA
from secretariat.hookspecs.window import MENU_ENTRIES, SETTINGS_SECTIONS, Menu, MenuEntry, SectionSpec

if TYPE_CHECKING:
    from collections.abc import Callable

    from secretariat.application import Application
    from secretariat.db.personal_data import PersonalDataSpec
    from secretariat.demo.context import DemoContext
    from secretariat.ui.context import UiContext
    from secretariat.ui.kit.settings_section import SettingsSection


@MODELS.implement(FEATURE)
def _import_models() -> list[ModuleType]:
    from secretariat.features.privacy import models

    return [models]


@PERSONAL_DATA.implement(FEATURE, order=90)
def _declare_personal_data() -> Iterable[PersonalDataSpec]:
    from secretariat.features.privacy.models import PERSONAL_DATA_SPECS

    return PERSONAL_DATA_SPECS


def _add_commands(commands: Subparsers) -> None:
    from secretariat.features.privacy import cli

    cli.add_commands(commands)


CLI_COMMANDS.add(FEATURE, CliCommands(("privacy",), _add_commands))


@DEMO_STEPS.implement(FEATURE, order=85)
def _create_demo_request(demo: DemoContext) -> None:
    from secretariat.features.privacy.demo import create_demo_privacy_request

    create_demo_privacy_request(demo.app, demo.people[-1], demo.today)


def _load_people_section() -> Callable[[UiContext], SettingsSection]:
    from secretariat.features.privacy.ui.personal_data_browser import PersonalDataBrowserSection

    return PersonalDataBrowserSection


SETTINGS_SECTIONS.add(
    FEATURE,
    SectionSpec(
        key="people",
        label=N_("By person"),
        icon="user",
        load=_load_people_section,
        help_page="donnees-personnelles",
        routes=(PersonalDataRoute,),
        heading=N_("Personal data"),
    ),
    order=110,
)


def _load_requests_section() -> Callable[[UiContext], SettingsSection]:
    from secretariat.features.privacy.ui.data_requests import GdprRequestsSection

    return GdprRequestsSection


SETTINGS_SECTIONS.add(
    FEATURE,
    SectionSpec(
        key="requests",
        label=N_("Requests received"),
        icon="mail",
        load=_load_requests_section,
        help_page="donnees-personnelles",
        routes=(DataRequestsRoute,),
        heading=N_("Personal data"),
    ),
    order=120,
)


def _load_lapsed_section() -> Callable[[UiContext], SettingsSection]:
    from secretariat.features.privacy.ui.retention import ExpiredRetentionSection

    return ExpiredRetentionSection


SETTINGS_SECTIONS.add(
    FEATURE,
    SectionSpec(
        key="lapsed",
        label=N_("Yearly review"),
        icon="list",
        load=_load_lapsed_section,
        help_page="donnees-personnelles",
        routes=(PeopleToEraseRoute,),
        heading=N_("Personal data"),
    ),
    order=130,
)


def _load_years_section() -> Callable[[UiContext], SettingsSection]:
    from secretariat.features.privacy.ui.retention import RetentionPeriodsSection

    return RetentionPeriodsSection


SETTINGS_SECTIONS.add(
    FEATURE,
    SectionSpec(
        key="years",
        label=N_("Retention"),
        icon="clock",
        load=_load_years_section,
        help_page="donnees-personnelles",
        heading=N_("Personal data"),
    ),
    order=140,
)
MENU_ENTRIES.add(
    FEATURE,
    MenuEntry(
        name="show_personal_data",
        menu=Menu.ASSOCIATION,
        text=N_("&Personal data…"),
        route=PersonalDataRoute(),
        keywords=N_("GDPR privacy erase forget anonymise consent request access keeping"),
    ),
    order=30,
)


@TODO_ITEMS.implement(FEATURE, order=70)
def _load_privacy_todos(app: Application, now: datetime) -> Iterable[TodoItem]:
    from secretariat.features.privacy.dashboard import iter_privacy_todos

    return iter_privacy_todos(app.privacy.reminders(), now.date())


@MAILING_KINDS.implement(FEATURE, order=60)
def _list_mailing_kinds() -> Sequence[MailingKind]:
    from secretariat.features.mail.templates import declare_member_letter
    from secretariat.features.mail.text.member_templates import DATA_ANSWER
    from secretariat.features.privacy.mark_requests_answered import mark_access_requests_answered

    return [declare_member_letter(template=DATA_ANSWER, on_sent=mark_access_requests_answered)]


@PALETTE_COMMANDS.implement(FEATURE, order=90)
def _list_palette_commands() -> list[PaletteCommand]:
    return [
        PaletteCommand(
            title=N_("Requests about personal data"),
            keywords=N_("GDPR register access copy erasure"),
            icon="lock",
            route=DataRequestsRoute(),
        ),
        PaletteCommand(
            title=N_("People to anonymise"),
            keywords=N_("GDPR former erase purge time of keeping"),
            icon="lock",
            route=PeopleToEraseRoute(),
        ),
    ]
