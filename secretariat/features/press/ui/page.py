"""Show press releases, contacts and mentions (Courrier › Presse)."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import (
    format_short_date,
)
from secretariat.core.routes import Route
from secretariat.features.press.routes import (
    CONTACTS_PART,
    COVERAGE_PART,
    RELEASES_PART,
    NewPressReleaseRoute,
    PressRoute,
)
from secretariat.features.press.rows import CoverageRow
from secretariat.features.press.text import format_coverage_counts
from secretariat.features.press.ui.contact_list import PressContactList
from secretariat.features.press.ui.coverage_list import PressCoverageList
from secretariat.features.press.ui.release_list import PressReleaseList
from secretariat.ui.context import UiContext
from secretariat.ui.kit.list_group_page import ListGroupPage
from secretariat.ui.kit.list_page import ListPage


class PressPage(ListGroupPage):
    """Switch between the three lists."""

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        self.releases = PressReleaseList(context, self.summarize_coverage, self.add_coverage)
        self.contacts = PressContactList(context, self.summarize_coverage)
        self.coverage = PressCoverageList(context, self.contacts, self.releases)

        lists: dict[str, ListPage[Any]] = {
            RELEASES_PART: self.releases,
            CONTACTS_PART: self.contacts,
            COVERAGE_PART: self.coverage,
        }
        super().__init__(context, _("Press"), lists, parent)

    def go_to(self, route: Route) -> None:
        """Show the list that the route names, and start a press release if it asks for one."""
        if isinstance(route, PressRoute):
            self.choice.choose(route.part or RELEASES_PART)
            is_new = isinstance(route, NewPressReleaseRoute)
            self.current_list.live.call_when_loaded(self.new_record if is_new else self.activate)

    def add_coverage(self, release_id: int) -> None:
        """Open the form of a new press mention that a release led to."""
        self.choice.choose(COVERAGE_PART)
        self.coverage.edit(None, release_id)

    def summarize_coverage(self, is_related: Callable[[CoverageRow], bool]) -> dict[str, str]:
        """Return the inspector section that lists the related press mentions."""
        articles = [article for article in self.coverage.rows if is_related(article)]
        lines = (f"{format_short_date(article.published_on)} · {article.medium}" for article in articles)
        return {format_coverage_counts(articles): "\n".join(lines)}
