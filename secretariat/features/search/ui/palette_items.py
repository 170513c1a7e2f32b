"""Present search results and actions uniformly as palette rows."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from functools import cached_property

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_short_day_month
from secretariat.core.routes import EventRoute, MemberRoute, Route
from secretariat.core.search_excerpts import HighlightedText, highlight_matches
from secretariat.core.search_query import SearchQuery
from secretariat.features.search.rows import SearchResult, SearchResults
from secretariat.features.search.rules import MatchQuality, compute_group_rank
from secretariat.features.search.ui.palette_actions import PaletteAction
from secretariat.hookspecs.search import SearchGroup, SearchRank

_ICONS = {
    SearchGroup.PHONES: "phone",
    SearchGroup.PEOPLE: "user",
    SearchGroup.DECISIONS: "checkcircle",
    SearchGroup.MINUTES: "file",
    SearchGroup.OCCASIONS: "meeting",
    SearchGroup.NOTES: "note",
    SearchGroup.PAYMENTS: "euro",
    SearchGroup.TRANSACTIONS: "bank",
    SearchGroup.DOCUMENTS: "folder",
    SearchGroup.WORKS: "star",
}


@dataclass(frozen=True)
class PaletteItem:
    """Hold one selectable palette row: a search result or an action."""

    target: SearchResult | PaletteAction
    query: SearchQuery
    quality: MatchQuality

    @property
    def result(self) -> SearchResult | None:
        return self.target if isinstance(self.target, SearchResult) else None

    @property
    def route(self) -> Route | None:
        """Return the route that the row opens, or None for a menu entry."""
        return self.target.route

    @property
    def member(self) -> MemberRoute | None:
        """Return the route to the member if the row is a member or contact, else None."""
        is_person = self.result is not None and self.result.entry.group is SearchGroup.PEOPLE
        return route if is_person and isinstance(route := self.route, MemberRoute) else None

    @property
    def identity(self) -> object:
        """Return a key that identifies the row across searches."""
        target = self.target
        return (target.group, target.entry) if isinstance(target, SearchResult) else target.title

    @cached_property
    def title(self) -> HighlightedText:
        """Return the title with the query's matches highlighted."""
        return (
            self.target.line
            if isinstance(self.target, SearchResult)
            else highlight_matches(self.target.title, self.query)
        )

    @cached_property
    def detail(self) -> HighlightedText:
        return self.target.detail if isinstance(self.target, SearchResult) else HighlightedText(self.target.detail)

    @property
    def icon(self) -> str:
        target = self.target
        if isinstance(target, PaletteAction):
            return target.icon
        if target.group is SearchGroup.PEOPLE and self.member is not None and self.member.person_id is None:
            return "building"
        is_event = target.group is SearchGroup.OCCASIONS and isinstance(target.entry.route, EventRoute)
        return "calendar" if is_event else _ICONS[target.group]

    @property
    def is_greyed(self) -> bool:
        return self.result is not None and self.result.entry.rank is SearchRank.PUT_AWAY

    def format_side_note(self, today: date) -> str:
        """Return the text at the right of the row: kind of phone, synonym note or date."""
        result, near = self.result, _("near in meaning") if self.quality is MatchQuality.NEAR else ""
        if result is not None and result.group is SearchGroup.PHONES:
            return result.matched_phone[1]
        day = result.entry.day if result is not None and result.group is not SearchGroup.OCCASIONS else None
        return " · ".join(filter(None, (near, format_short_day_month(day, today) if day else "")))


@dataclass(frozen=True, slots=True)
class PaletteSection:
    """Hold the rows under one heading; ``count`` is the total for its ``group``."""

    heading: str
    hits: tuple[PaletteItem, ...]
    group: SearchGroup | None = None
    count: int = 0


def build_palette_sections(
    results: SearchResults, actions: Sequence[tuple[PaletteAction, MatchQuality]], limit: int
) -> list[PaletteSection]:
    """Build a section per result group, and insert up to ``limit`` actions at their rank."""
    parts = [
        PaletteSection(
            _(section.group.label),
            tuple(PaletteItem(result, result.query, result.quality) for result in section.results),
            section.group,
            section.count,
        )
        for section in results.sections
    ]
    if actions:
        hits = tuple(PaletteItem(action, results.query, fit) for action, fit in actions[:limit])
        rank = compute_group_rank(SearchGroup.ACTIONS, min(hit.quality for hit in hits))
        index = sum(
            compute_group_rank(section.group, section.results[0].quality) < rank for section in results.sections
        )
        parts.insert(index, PaletteSection(_(SearchGroup.ACTIONS.label), hits, SearchGroup.ACTIONS, len(actions)))
    return parts
