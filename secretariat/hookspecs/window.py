"""Declare the hooks through which features fill the main window: pages, dialogs, settings and menus.

Labels are untranslated. ``load`` functions import a screen and return its class, so that nothing loads before it is
needed.
"""

from __future__ import annotations

import enum
from collections.abc import Callable, Collection, Iterable
from typing import TYPE_CHECKING, Any, Generic, Protocol, TypeVar

from secretariat.core.i18n import N_, TextChoices
from secretariat.core.registry import Hook
from secretariat.core.routes import Route
from secretariat.core.structs import Struct

if TYPE_CHECKING:
    from pathlib import Path

    from PySide6.QtGui import QAction
    from PySide6.QtWidgets import QStackedWidget, QWidget

    from secretariat.application import Application
    from secretariat.ui.context import UiContext
    from secretariat.ui.kit.settings_section import SettingsSection
    from secretariat.ui.page_base import Page

R = TypeVar("R", bound=Route)


class Tab(TextChoices):
    """List the window's tabs, in order. A tab without pages is hidden."""

    HOME = "home", N_("Home")
    MEMBERS = "members", N_("Members")
    DUES = "dues", N_("Dues")
    ACCOUNTS = "accounts", N_("Accounts")
    EVENTS = "events", N_("Events")
    MEETINGS = "meetings", N_("Meetings")
    MAIL = "mail", N_("Mail")
    NETWORK = "network", N_("Network")


class PageSpec(Struct, frozen=True, kw_only=True):
    """Declare a page and its sub-tab.

    Attributes:
        key: Name of the page, unique in the program.
        tab: None for a page that fills the window and is reached only by its routes.
        routes: Types of the routes that it shows, with their subclasses unless another page names them.
        load: Specs with the same function are sub-tabs of one page; see ``Page.show_subtab``.
        count: Reads the number shown after the label, in a worker thread. Zero is not shown.
        needs_organisations: Hides the sub-tab when all members are persons; its page still gets its routes.
        has_content: Query that says whether the sub-tab is shown; without one, it always is.
    """

    key: str
    tab: Tab | None
    label: str
    routes: tuple[type[Route], ...]
    load: Callable[[], Callable[[UiContext], Page]]
    count: Callable[[Application], int] | None = None
    needs_organisations: bool = False
    has_content: Callable[[Application], bool] | None = None


PAGES: Hook[PageSpec] = Hook()
"""The ``order`` places the page among the sub-tabs of its tab."""


class DialogSpec(Struct, Generic[R], frozen=True):
    """Declare the function that opens a dialog over the window for the routes of one type."""

    route: type[R]
    open: Callable[[QWidget, UiContext, R], object]


DIALOGS: Hook[DialogSpec[Any]] = Hook()
"""Dialogs opened by a ``WindowRoute``."""


class SectionSpec(Struct, frozen=True, kw_only=True):
    """Declare a section of the settings.

    Attributes:
        routes: Types of the routes that open it; they are passed to ``SettingsSection.go_to``.
        heading: Title above the consecutive sections that share it.
        is_essential: Listed from the start; the other sections are behind « Autres réglages ».
        club_label: Replaces ``label`` when all members are persons.
        help_page: Page of the guide that F1 opens, if not the one about the settings.
        has_content: Query that says whether the section is listed; without one, it always is.
    """

    key: str
    label: str
    icon: str
    load: Callable[[], Callable[[UiContext], SettingsSection]]
    routes: tuple[type[Route], ...] = ()
    heading: str = ""
    is_essential: bool = False
    club_label: str = ""
    help_page: str = ""
    has_content: Callable[[Application], bool] | None = None


SETTINGS_SECTIONS: Hook[SectionSpec] = Hook()
"""The essential sections are listed first, and those with a heading last."""


class Menu(enum.Enum):
    """List the menus that features can add to."""

    LIST = enum.auto()
    ASSOCIATION = enum.auto()
    SETUP = enum.auto()  # a submenu of « Association »


class MenuEntry(Struct, frozen=True, kw_only=True):
    """Declare a menu entry that opens a route.

    Attributes:
        text: Label with its mnemonic.
        keywords: Further terms by which the global search finds the entry.
    """

    name: str
    menu: Menu
    text: str
    route: Route
    keys: tuple[str, ...] = ()
    keywords: str = ""


MENU_ENTRIES: Hook[MenuEntry] = Hook()
"""Entries of the menu bar, enabled while an association is open."""


class FileOpener(Struct, frozen=True):
    """Declare what to do with a file that is opened or dropped on the window. Suffixes are lower case, with a dot."""

    suffixes: tuple[str, ...]
    open: Callable[[UiContext, Path], object]


FILE_OPENERS: Hook[FileOpener] = Hook()
"""A file that no opener takes is imported as a list of members."""


class MenuCommand(Struct, frozen=True, kw_only=True):
    """Describe an enabled menu entry to the global search, with translated texts.

    Attributes:
        key: Name for counting uses; empty for a choice such as a theme.
        detail: Its menu and shortcut.
    """

    key: str
    title: str
    detail: str
    keywords: str
    action: QAction


class SearchHost(Struct, frozen=True, kw_only=True):
    """Hold the parts of the main window that the global search uses. ``field`` is the header's search field."""

    window: QWidget
    pages: QStackedWidget
    field: QWidget
    get_current_page: Callable[[], Page]
    list_menu_commands: Callable[[], list[MenuCommand]]


class GlobalSearch(Protocol):
    """Describe the widget that Ctrl+K opens."""

    def open(self, text: str = "") -> None:
        """Show the search with an initial text."""

    def hide(self) -> None: ...

    def deleteLater(self) -> None: ...  # noqa: N802


GLOBAL_SEARCH: Hook[Callable[[UiContext, SearchHost], GlobalSearch]] = Hook()
"""Build the global search. The window uses the first one."""

TICKET_FILE_DIALOGS: Hook[Callable[[QWidget, UiContext, Path], None]] = Hook()
"""Open, over a window, the import of a file of tickets that was given as a list of members."""

ONLINE_PAYMENT_DIALOGS: Hook[Callable[[QWidget, UiContext, Path | None], None]] = Hook()
"""Open, over a window, the import of HelloAsso's list of payments. It is offered even if its feature is off."""


def find_page(route: Route, features: Collection[str]) -> PageSpec | None:
    """Return the page that shows a route, or None if there is none or its feature is switched off."""
    spec = _find_closest(route, PAGES.all())
    return spec if spec in PAGES.enabled(features) else None


def _find_closest(route: Route, pages: Iterable[PageSpec]) -> PageSpec | None:
    """Return the page that names the route's class, or else its nearest base class."""
    by_route = {route_type: spec for spec in pages for route_type in spec.routes}
    for route_type in type(route).__mro__:
        if route_type in by_route:
            return by_route[route_type]
    return None
