"""Name the window's tabs and build their rows of sub-tabs."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from functools import partial

from secretariat.core.i18n import _
from secretariat.core.member_kind import MemberKind
from secretariat.hookspecs.window import PAGES, PageSpec, Tab
from secretariat.ui.context import UiContext
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.widgets.filter_chips import format_counted_label
from secretariat.ui.widgets.subtabs import SubTabs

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
