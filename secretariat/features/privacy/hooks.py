"""Register what the privacy feature contributes to the rest of the program."""

from __future__ import annotations

from typing import TYPE_CHECKING

from secretariat.core.i18n import N_
from secretariat.features.privacy import FEATURE
from secretariat.features.privacy.routes import DataRequestsRoute, PeopleToEraseRoute, PersonalDataRoute
from secretariat.hookspecs.cli import CLI_COMMANDS, CliCommands, Subparsers
from secretariat.hookspecs.palette import PALETTE_COMMANDS, PaletteCommand
from secretariat.hookspecs.people import EXTERNAL_PEOPLE, ExternalPerson
from secretariat.hookspecs.window import MENU_ENTRIES, SETTINGS_SECTIONS, Menu, MenuEntry, SectionSpec, Tab

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable

    from sqlalchemy.orm import Session

    from secretariat.ui.context import UiContext
    from secretariat.ui.kit.settings_section import SettingsSection


@EXTERNAL_PEOPLE.implement(FEATURE)
def _list_named_payers(session: Session) -> Iterable[ExternalPerson]:
    from secretariat.features.privacy.queries.named_payers import iter_named_payers

    return iter_named_payers(session)


def _add_commands(commands: Subparsers) -> None:
    from secretariat.features.privacy import cli

    cli.add_commands(commands)


CLI_COMMANDS.add(FEATURE, CliCommands(("privacy",), _add_commands, Tab.MEMBERS))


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
    from secretariat.features.privacy.ui.retention_periods import RetentionPeriodsSection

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
