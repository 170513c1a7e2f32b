"""Name the window's tabs, build their rows of sub-tabs, and preload their pages."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from functools import partial
from importlib import import_module
from typing import TYPE_CHECKING

from PySide6.QtCore import QTimer
from PySide6.QtWidgets import QWidget

from secretariat.core.gc_control import freeze_loaded_objects
from secretariat.core.i18n import _
from secretariat.core.member_kind import MemberKind
from secretariat.core.postcode_lookup import find_communes
from secretariat.hookspecs.window import PAGES, PageSpec, Tab
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.widgets.filter_chips import format_counted_label
from secretariat.ui.widgets.subtabs import SubTabs

if TYPE_CHECKING:
    from secretariat.application import Application

TAB_ICONS = {
    Tab.HOME: "home",
    Tab.MEMBERS: "people",
    Tab.DUES: "euro",
    Tab.ACCOUNTS: "bank",
    Tab.EVENTS: "calendar",
    Tab.MEETINGS: "meeting",
    Tab.MAIL: "mail",
    Tab.NETWORK: "compass",
}
# These modules must not use Qt, whose types must first be loaded in the GUI thread.
_PRELOADED_MODULES = (
    "secretariat.pdf.printed_list",
    "secretariat.pdf.enclosures",
    "email_validator",
    "pypdfium2",
)


def get_tab_label(tab: Tab, member_kind: MemberKind) -> str:
    """Return a tab's translated name. A club has activities where a cluster has a network."""
    is_activities = tab is Tab.NETWORK and not member_kind.has_organisations
    return _("Activities") if is_activities else _(tab.label)


def list_tabs(features: Collection[str]) -> list[Tab]:
    """List the tabs that have a page."""
    used = {spec.tab for spec in PAGES.enabled(features)}
    return [tab for tab in Tab if tab in used]


def build_subtabs(context: UiContext, specs: Sequence[PageSpec]) -> SubTabs:
    """Build a row of sub-tabs that keeps their counts up to date while it is visible."""
    subtabs = SubTabs([(spec.key, _(spec.label)) for spec in specs])

    def show_count(spec: PageSpec, count: int) -> None:
        subtabs.set_text(spec.key, format_counted_label(_(spec.label), count or None))

    for spec in specs:
        if spec.count is not None:
            LiveQuery(subtabs, context, spec.count, partial(show_count, spec)).set_low_priority()
    return subtabs


def preload_pages(window: QWidget, context: UiContext, app: Application) -> None:
    """Import the services and the pages in use in the background, so that a first visit only builds the page.

    Services are imported first, in a worker thread, because the GUI would block on a half-imported module.
    """
    act(
        context,
        lambda _progress: _preload_services(app),
        lane="files",
        owner=window,
        on_done=lambda _nothing: _load_pages(window, PAGES.enabled(context.features)),
    ).hide_progress()


def _load_pages(window: QWidget, specs: Sequence[PageSpec]) -> None:
    if specs:  # one at a time, between events
        specs[0].load()
        QTimer.singleShot(1, window, lambda: _load_pages(window, specs[1:]))
    else:
        freeze_loaded_objects()


def _preload_services(app: Application) -> None:
    app.load_services()
    find_communes("")  # only to load the list of communes
    for name in _PRELOADED_MODULES:
        import_module(name)
