"""Declare the window's tabs and pages. Each page is built on its first visit."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from importlib import import_module
from typing import TYPE_CHECKING, Any

from PySide6.QtCore import QTimer
from PySide6.QtWidgets import QWidget

from secretariat.core.gc_control import freeze_loaded_objects
from secretariat.core.i18n import N_
from secretariat.core.postcode_lookup import find_communes
from secretariat.core.routes import (
    ChartersRoute,
    ComposerRoute,
    DuesRoute,
    EventsRoute,
    HomeRoute,
    LiveMeetingRoute,
    MailRoute,
    MeetingsRoute,
    MembersRoute,
    ProjectsRoute,
    Route,
    YearReportRoute,
)

if TYPE_CHECKING:
    from secretariat.application import Application
    from secretariat.ui.context import UiContext
    from secretariat.ui.page_base import Page


@dataclass(frozen=True, slots=True, kw_only=True)
class PageSpec:
    """Declare a page. ``page`` is the ``module:Class`` that shows routes of type ``route_type``."""

    key: str
    route_type: type[Route]
    label: str
    icon: str
    page: str
    parent_tab: str = ""  # tab to highlight, for a page without a tab of its own

    def load(self) -> Callable[[UiContext], Page]:
        """Import and return the page's class."""
        module, _colon, name = self.page.partition(":")
        page_class: Callable[[UiContext], Page] = getattr(import_module(module), name)
        return page_class


# These modules must not use Qt, whose types must first be loaded in the GUI thread.
_DASHBOARD_MODULES = ("secretariat.features.dashboard.todos.todo_list", "secretariat.features.newsletter.text")
_PRELOADED_MODULES = (
    "secretariat.pdf.printed_list",
    "secretariat.pdf.merge_and_sanitize",
    "email_validator",
    "pypdfium2",
)
TABS = (
    PageSpec(
        key="home",
        route_type=HomeRoute,
        label=N_("Home"),
        icon="home",
        page="secretariat.features.dashboard.ui.page:HomePage",
    ),
    PageSpec(
        key="members",
        route_type=MembersRoute,
        label=N_("Members"),
        icon="people",
        page="secretariat.features.member_directory.ui.page:MembersPage",
    ),
    PageSpec(
        key="dues",
        route_type=DuesRoute,
        label=N_("Dues"),
        icon="euro",
        page="secretariat.features.dues.ui.page:DuesPage",
    ),
    PageSpec(
        key="events",
        route_type=EventsRoute,
        label=N_("Events"),
        icon="calendar",
        page="secretariat.features.events.ui.page:EventsPage",
    ),
    PageSpec(
        key="meetings",
        route_type=MeetingsRoute,
        label=N_("Meetings and minutes"),
        icon="meeting",
        page="secretariat.features.meetings.ui.page:MeetingsPage",
    ),
    PageSpec(
        key="mail",
        route_type=MailRoute,
        label=N_("Mail"),
        icon="mail",
        page="secretariat.features.mail.ui.page:MailPage",
    ),
)
PAGES_WITHOUT_TAB = (
    PageSpec(
        key="projects",
        route_type=ProjectsRoute,
        label=N_("Labelled projects"),
        icon="tag",
        page="secretariat.features.projects.ui.page:ProjectsPage",
        parent_tab="meetings",
    ),
    PageSpec(
        key="sitting",
        route_type=LiveMeetingRoute,
        label=N_("Sitting"),
        icon="vote",
        page="secretariat.features.meetings.ui.live_meeting.page:LiveMeetingPage",
    ),
    PageSpec(
        key="writing",
        route_type=ComposerRoute,
        label=N_("Write"),
        icon="mail",
        page="secretariat.features.mail.ui.composer.page:MailComposerPage",
    ),
    PageSpec(
        key="pledges",
        route_type=ChartersRoute,
        label=N_("Pledges"),
        icon="sign",
        page="secretariat.features.charters.ui.page:ChartersPage",
        parent_tab="members",
    ),
    PageSpec(
        key="report",
        route_type=YearReportRoute,
        label=N_("Year’s report"),
        icon="table",
        page="secretariat.features.reports.ui.page:ReportPage",
        parent_tab="home",
    ),
)


def preload_dashboard_modules() -> None:
    """Import the modules that the dashboard needs. Call it in a worker thread."""
    for name in _DASHBOARD_MODULES:
        import_module(name)


def preload_pages(window: QWidget, context: UiContext, app: Application) -> None:
    """Import all services and pages in the background, so that a first visit only builds the page.

    Services are imported first, in a worker thread, because the GUI would block on a half-imported module.
    """
    from secretariat.ui.actions import act

    act(
        context,
        lambda _progress: _preload_services(app),
        lane="files",
        owner=window,
        on_done=lambda _nothing: _load_pages(window, (*TABS, *PAGES_WITHOUT_TAB)),
    ).hide_progress()


def _load_pages(window: QWidget, tabs: Sequence[PageSpec]) -> None:
    if tabs:  # one at a time, between events
        tabs[0].load()
        QTimer.singleShot(1, window, lambda: _load_pages(window, tabs[1:]))
    else:
        freeze_loaded_objects()


def _preload_services(app: Application) -> None:
    app.load_services()
    find_communes("")
    for name in _PRELOADED_MODULES:
        import_module(name)


def get_page_spec_for_route(route: Route) -> PageSpec:
    """Return the declaration of the page that shows a route."""
    return next(tab for tab in (*TABS, *PAGES_WITHOUT_TAB) if isinstance(route, tab.route_type))


def get_page_spec(key: str) -> PageSpec:
    """Return the declaration of the page with this key."""
    return next(tab for tab in (*TABS, *PAGES_WITHOUT_TAB) if tab.key == key)


def call_if_defined(page: Any, name: str, *arguments: Any) -> bool:
    """Call a page's method by name; return False if it has no such method."""
    method = getattr(page, name, None)
    if method is None:
        return False
    method(*arguments)
    return True
