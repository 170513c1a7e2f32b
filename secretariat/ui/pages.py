"""The tabs: their words, pictograms and pages, each built at its first visit."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from importlib import import_module
from typing import TYPE_CHECKING, Any

from PySide6.QtCore import QTimer
from PySide6.QtWidgets import QWidget

from secretariat.base.collector import spare_loaded
from secretariat.base.geography import communes
from secretariat.base.i18n import N_
from secretariat.directory.places import (
    Dues,
    Events,
    Home,
    Mail,
    Meetings,
    Members,
    Objectives,
    Place,
    Pledges,
    Projects,
    Sitting,
    Writing,
    YearReport,
)

if TYPE_CHECKING:
    from secretariat.application import Application
    from secretariat.ui.context import UiContext
    from secretariat.ui.page import Page


@dataclass(frozen=True, slots=True, kw_only=True)
class Tab:
    """One tab of the header; ``place`` and what inherits from it are shown there, by the class that ``page`` names."""

    key: str
    place: type[Place]
    label: str
    icon: str
    page: str
    under: str = ""  # the tab that stays marked, for a page that has none of its own

    def load(self) -> Callable[[UiContext], Page]:
        """What builds the page."""
        module, _colon, name = self.page.partition(":")
        made: Callable[[UiContext], Page] = getattr(import_module(f"secretariat.ui.{module}"), name)
        return made


# Without Qt, whose types may not be met for the first time in another thread.
_BEHIND_FIRST_PAGE = ("secretariat.directory.agenda.lines", "secretariat.newsletter.phrases")
_BEHIND_PAGES = ("secretariat.documents.listing", "secretariat.documents.merging", "email_validator", "pypdfium2")
TABS = (
    Tab(key="home", place=Home, label=N_("Home"), icon="home", page="home.page:HomePage"),
    Tab(key="members", place=Members, label=N_("Members"), icon="people", page="members.page:MembersPage"),
    Tab(key="dues", place=Dues, label=N_("Dues"), icon="euro", page="dues.page:DuesPage"),
    Tab(key="events", place=Events, label=N_("Events"), icon="calendar", page="events.page:EventsPage"),
    Tab(
        key="meetings",
        place=Meetings,
        label=N_("Meetings and minutes"),
        icon="meeting",
        page="meetings.page:MeetingsPage",
    ),
    Tab(key="mail", place=Mail, label=N_("Mail"), icon="mail", page="mailing.page:MailPage"),
)
FRAMED = (
    Tab(
        key="projects",
        place=Projects,
        label=N_("Labelled projects"),
        icon="tag",
        page="projects.page:ProjectsPage",
        under="meetings",
    ),
    Tab(
        key="objectives",
        place=Objectives,
        label=N_("Objectives and actions"),
        icon="compass",
        page="objectives.page:ObjectivesPage",
        under="meetings",
    ),
    Tab(key="sitting", place=Sitting, label=N_("Sitting"), icon="vote", page="sitting.page:SittingPage"),
    Tab(key="writing", place=Writing, label=N_("Write"), icon="mail", page="mailing.desk:WritingPage"),
    Tab(
        key="pledges", place=Pledges, label=N_("Pledges"), icon="sign", page="pledges.page:PledgesPage", under="members"
    ),
    Tab(
        key="report",
        place=YearReport,
        label=N_("Year’s report"),
        icon="table",
        page="reports.page:ReportPage",
        under="home",
    ),
)
"""Pages with a frame of their own, that no tab leads to."""


def load_behind_first_page() -> None:
    """Load what the first page asks for; called away from the window, which answers meanwhile."""
    for name in _BEHIND_FIRST_PAGE:
        import_module(name)


def load_ahead(window: QWidget, context: UiContext, app: Application) -> None:
    """Load all that the pages need, so that their first visit has only to build them.

    The services come first, away from the window: it would stand still while it waits for a module that is half loaded.
    """
    from secretariat.ui.act import act

    act(
        context,
        lambda _progress: _load_behind_pages(app),
        lane="files",
        owner=window,
        on_done=lambda _nothing: _load_pages(window, (*TABS, *FRAMED)),
    ).stay_aside()


def _load_pages(window: QWidget, tabs: Sequence[Tab]) -> None:
    if tabs:  # one at a time, between events
        tabs[0].load()
        QTimer.singleShot(1, window, lambda: _load_pages(window, tabs[1:]))
    else:
        spare_loaded()


def _load_behind_pages(app: Application) -> None:
    app.load()
    communes("")
    for name in _BEHIND_PAGES:
        import_module(name)


def tab_of(place: Place) -> Tab:
    """The tab that shows a place."""
    return next(each for each in (*TABS, *FRAMED) if isinstance(place, each.place))


def tab_named(key: str) -> Tab:
    """The tab of that key."""
    return next(each for each in (*TABS, *FRAMED) if each.key == key)


def call(page: Any, name: str, *arguments: Any) -> bool:
    """Call a page's optional method; false when it has none."""
    method = getattr(page, name, None)
    if method is None:
        return False
    method(*arguments)
    return True
