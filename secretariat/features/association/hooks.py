"""Register what the association feature contributes to the rest of the program."""

from __future__ import annotations

from typing import TYPE_CHECKING

from secretariat.core.i18n import N_
from secretariat.core.routes import FeatureSettingsRoute
from secretariat.features.association import FEATURE
from secretariat.features.association.routes import IdentitySettingsRoute, SignatoriesRoute, UsersRoute
from secretariat.hookspecs.cli import CLI_COMMANDS, CliCommands, Subparsers
from secretariat.hookspecs.palette import PALETTE_COMMANDS, PaletteCommand
from secretariat.hookspecs.window import MENU_ENTRIES, SETTINGS_SECTIONS, Menu, MenuEntry, SectionSpec

if TYPE_CHECKING:
    from collections.abc import Callable

    from secretariat.ui.context import UiContext
    from secretariat.ui.kit.settings_section import SettingsSection


def _add_commands(commands: Subparsers) -> None:
    from secretariat.features.association import cli

    cli.add_commands(commands)


CLI_COMMANDS.add(FEATURE, CliCommands(("features", "users"), _add_commands))


def _load_association_section() -> Callable[[UiContext], SettingsSection]:
    from secretariat.features.association.ui.identity_settings import IdentitySection

    return IdentitySection


SETTINGS_SECTIONS.add(
    FEATURE,
    SectionSpec(
        key="association",
        label=N_("Association"),
        icon="building",
        load=_load_association_section,
        is_essential=True,
        routes=(IdentitySettingsRoute,),
    ),
    order=10,
)


def _load_features_section() -> Callable[[UiContext], SettingsSection]:
    from secretariat.features.association.ui.feature_settings import FeaturesSection

    return FeaturesSection


SETTINGS_SECTIONS.add(
    FEATURE,
    SectionSpec(
        key="features",
        label=N_("Features"),
        icon="checkcircle",
        load=_load_features_section,
        help_page="fonctionnalites",
        routes=(FeatureSettingsRoute,),
    ),
    order=20,
)


def _load_users_section() -> Callable[[UiContext], SettingsSection]:
    from secretariat.features.association.ui.user_settings import UsersSection

    return UsersSection


SETTINGS_SECTIONS.add(
    FEATURE,
    SectionSpec(
        key="users",
        label=N_("Users"),
        icon="usercheck",
        load=_load_users_section,
        help_page="roles",
        routes=(UsersRoute,),
    ),
    order=95,
)
MENU_ENTRIES.add(
    FEATURE,
    MenuEntry(
        name="show_users",
        menu=Menu.SETUP,
        text=N_("&Users…"),
        route=UsersRoute(),
        keywords=N_("roles rights access permissions volunteers"),
    ),
    order=16,
)
MENU_ENTRIES.add(
    FEATURE,
    MenuEntry(
        name="show_association",
        menu=Menu.SETUP,
        text=N_("&Association…"),
        route=IdentitySettingsRoute(),
        keywords=N_("name address seat logo IBAN delays"),
    ),
    order=10,
)
MENU_ENTRIES.add(
    FEATURE,
    MenuEntry(
        name="show_features",
        menu=Menu.SETUP,
        text=N_("&Features…"),
        route=FeatureSettingsRoute(),
        keywords=N_("switch on off enable hide options modules"),
    ),
    order=15,
)


@PALETTE_COMMANDS.implement(FEATURE, order=95)
def _list_palette_commands() -> list[PaletteCommand]:
    keywords = N_("signatory picture letterhead")
    colour_keywords = N_("colours look cards badges letters reports")
    return [
        PaletteCommand(title=N_("Logo and signatures"), keywords=keywords, icon="sign", route=SignatoriesRoute()),
        PaletteCommand(
            title=N_("Colour of the association"), keywords=colour_keywords, icon="sign", route=SignatoriesRoute()
        ),
    ]
