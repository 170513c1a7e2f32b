"""Collect and match the palette's actions: menu entries, page commands and suggestions."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cache, cached_property

from PySide6.QtGui import QAction
from PySide6.QtWidgets import QMenu

from secretariat.application import Application
from secretariat.core.field_copying_and_validation import copy_fields
from secretariat.core.i18n import _
from secretariat.core.registry import get_features
from secretariat.core.routes import (
    MeetingsRoute,
    Route,
)
from secretariat.core.search_query import QueryTerm, QueryWord, SearchQuery, get_stop_words, parse_search_query
from secretariat.core.search_words import MIN_TYPO_LENGTH, generate_typos, generate_word_forms, tokenize
from secretariat.features.search.rules import MatchQuality
from secretariat.hookspecs.palette import PALETTE_COMMANDS, PALETTE_DETAILS, PALETTE_SUGGESTIONS, PaletteSuggestion
from secretariat.hookspecs.window import MenuCommand, find_page
from secretariat.ui.context import UiContext
from secretariat.ui.widgets.ampersand_safe_controls import strip_menu_markup

_MIN_KEYWORD_PREFIX = 3  # letters needed to match a word outside the title
_NO_PREFIX = 99
_FREQUENT_COUNT = 5


@dataclass(frozen=True, kw_only=True)
class PaletteAction:
    """Describe a palette action, which opens a route or triggers a menu ``action``.

    Attributes:
        keywords: Other words that users type for it.
        about: Its object, which matches only together with the title or keywords.
        key: Name for counting uses; empty for temporary actions.
        menu: If set, the action is highlighted in this menu instead of triggered.
    """

    title: str
    detail: str = ""
    keywords: str = ""
    about: str = ""
    icon: str = "play"
    key: str = ""
    route: Route | None = None
    action: QAction | None = None
    menu: QMenu | None = None
    instructions: str = ""  # remaining steps after the route is opened
    is_common: bool = False

    @cached_property
    def token_sets(self) -> tuple[_TokenSet, _TokenSet, _TokenSet]:
        """Return the tokens of the title alone, with the keywords, and with the keywords and object."""
        title = self.title.removesuffix(self.about) if not self.key else self.title
        return (
            _TokenSet(title),
            _TokenSet(f"{title} {self.keywords}"),
            _TokenSet(f"{title} {self.keywords} {self.about}"),
        )


class _TokenSet:
    def __init__(self, text: str) -> None:
        self.words = frozenset(tokenize(text)) - get_stop_words()
        self._line = " " + " ".join(self.words)

    def matches(self, term: QueryTerm, min_prefix: int) -> bool:
        return all(
            not self.words.isdisjoint(word.forms)
            or (word.is_open and len(word.text) >= min_prefix and f" {word.text}" in self._line)
            for word in term.words
        )


class PaletteActionIndex(tuple[PaletteAction, ...]):
    """Hold palette actions in order, indexed by word and prefix."""

    @cached_property
    def _positions(self) -> tuple[dict[str, set[int]], dict[str, set[int]]]:
        by_word, by_prefix = dict[str, set[int]](), dict[str, set[int]]()
        for rank, action in enumerate(self):
            for word in action.token_sets[2].words:
                by_word.setdefault(word, set()).add(rank)
                for length in range(1, len(word) + 1):
                    by_prefix.setdefault(word[:length], set()).add(rank)
        return by_word, by_prefix

    def find_candidates(self, words: frozenset[str], prefix: str) -> list[PaletteAction]:
        """Return the actions that contain one of the words, or a word with the prefix."""
        by_word, by_prefix = self._positions
        ranks = by_prefix.get(prefix, set()).union(*(by_word[word] for word in by_word.keys() & words))
        return [self[rank] for rank in sorted(ranks)]


@dataclass(frozen=True, slots=True)
class DynamicPaletteActions:
    """Hold the palette data that depends on the database: details by route, and suggestions."""

    details: Mapping[Route, str] = field(default_factory=dict)
    suggestions: Sequence[PaletteSuggestion] = ()


def load_dynamic_actions(app: Application) -> DynamicPaletteActions:
    """Load the details and the suggestions of the features in use. Runs off the UI thread."""
    features = app.enabled_features
    details = {route: text for load in PALETTE_DETAILS.enabled(features) for route, text in load(app).items()}
    suggestions = [suggestion for load in PALETTE_SUGGESTIONS.enabled(features) for suggestion in load(app)]
    return DynamicPaletteActions(details, suggestions)


def collect_palette_actions(
    context: UiContext,
    menus: Sequence[MenuCommand],
    dynamic: DynamicPaletteActions,
    record_actions: Sequence[PaletteAction] = (),
) -> PaletteActionIndex:
    """Collect all palette actions by priority: today's first, those that only give instructions last."""
    is_club = not context.member_kind.has_organisations
    commands = [
        PaletteAction(
            title=_(command.club_title if is_club and command.club_title else command.title),
            keywords=_(command.keywords),
            icon=command.icon,
            key=command.title,
            route=command.route,
            is_common=command.is_common,
            instructions=_(command.instructions) if command.instructions else "",
            detail=_(command.instructions)
            if command.instructions
            else dynamic.details.get(command.route) or _get_tab_label(command.route),
            about=_("meeting assembly board")
            if isinstance(command.route, MeetingsRoute)
            else _get_tab_label(command.route),
        )
        for list_commands in PALETTE_COMMANDS.enabled(context.features)
        for command in list_commands()
        if not (is_club and command.needs_organisations)
    ]
    direct, hints = (
        [action for action in commands if bool(action.instructions) is is_hint] for is_hint in (False, True)
    )
    timely, lasting = (
        [
            copy_fields(PaletteAction, suggestion)
            for suggestion in dynamic.suggestions
            if suggestion.is_timely is is_timely
        ]
        for is_timely in (True, False)
    )
    with_keywords, others = (
        [action for action in record_actions if bool(action.keywords) is has_keywords] for has_keywords in (True, False)
    )
    return PaletteActionIndex((*timely, *with_keywords, *direct, *lasting, *_iter_menu_actions(menus), *others, *hints))


def _get_tab_label(route: Route) -> str:
    page = find_page(route, get_features())
    return _(page.label) if page is not None else _("Association")


def _iter_menu_actions(menus: Sequence[MenuCommand]) -> Iterator[PaletteAction]:
    for command in menus:
        yield PaletteAction(
            title=command.title,
            key=command.key,
            keywords=command.keywords,
            detail=command.detail,
            icon="play" if command.key else "settings",
            action=command.action,
        )


def iter_record_actions(name: str, menu: QMenu, parent_title: str = "") -> Iterator[PaletteAction]:
    """Yield palette actions for a record's context menu.

    Only entries that open a form are triggered directly; the others are highlighted in the menu.
    """
    for action in menu.actions():
        title = (
            _("{name}: {value}", name=parent_title, value=strip_menu_markup(action.text()))
            if parent_title
            else strip_menu_markup(action.text())
        )
        if isinstance(submenu := action.menu(), QMenu):
            yield from iter_record_actions(name, submenu, title)
        elif action.isEnabled() and not action.isSeparator():
            yield PaletteAction(
                title=title,
                detail=name,
                keywords=action.data() or "",
                action=action,
                menu=None if action.text().endswith("…") else menu,
            )


def list_frequent_actions(actions: Sequence[PaletteAction], uses: Mapping[str, int]) -> list[PaletteAction]:
    """Return the actions most used at this workstation, completed with the common defaults."""
    candidates = [action for action in actions if uses.get(action.key) or action.is_common]
    return sorted(candidates, key=lambda action: -uses.get(action.key, 0))[:_FREQUENT_COUNT]


def match_palette_actions(actions: PaletteActionIndex, query: SearchQuery) -> list[tuple[PaletteAction, MatchQuality]]:
    """Return (action, match quality) for the actions that match a query, best first.

    Vague verbs such as « faire » and « changer » are optional when there are other words.
    """
    vague = _expand_forms(_("make change see open send print create add want everybody all"))
    needed = [term for term in query.terms if term.words[0].text not in vague] or list(query.terms)
    synonyms = {
        term: [
            QueryTerm(tuple(QueryWord(word) for word in phrase if word not in get_stop_words()))
            for phrase in term.synonyms
        ]
        for term in query.terms
    }
    # Most actions lack the first required word, so filter on it first.
    prefix = needed[0].words[0].text
    first_forms = frozenset[str]().union(
        *(variant.words[0].forms for variant in (needed[0], *synonyms[needed[0]]) if variant.words)
    )
    matches = []
    for rank, action in enumerate(actions.find_candidates(first_forms, prefix)):
        title, with_keywords, with_object = action.token_sets
        fits = {}
        for term in query.terms:
            if title.matches(term, 1):
                fits[term] = MatchQuality.NAMED
            elif with_object.matches(term, _MIN_KEYWORD_PREFIX):
                fits[term] = MatchQuality.SAYS
            elif any(with_object.matches(other, _NO_PREFIX) for other in synonyms[term]):
                fits[term] = MatchQuality.NEAR
            elif term in needed:
                break
        else:
            is_relevant = not action.about or any(
                fit is MatchQuality.NAMED
                or any(with_keywords.matches(variant, _MIN_KEYWORD_PREFIX) for variant in (term, *synonyms[term]))
                for term, fit in fits.items()
                if term in needed
            )
            if is_relevant and fits:
                fit = max(fits[term] for term in needed)
                named = sum(quality is MatchQuality.NAMED for quality in fits.values())
                is_title_prefix = bool(query.typed[1:]) and "".join(tokenize(action.title)).startswith(
                    query.concatenated
                )
                matches.append(
                    ((fit is MatchQuality.NEAR, -len(fits), -named, fit, not is_title_prefix, rank), action, fit)
                )
    matches.sort(key=lambda match: match[0])
    # If no action has every word, keep only those that match as well as the best one.
    is_partial = bool(matches) and -matches[0][0][1] < len(query.terms)
    return [(action, fit) for order, action, fit in matches if not is_partial or order[:3] == matches[0][0][:3]]


@cache
def _expand_forms(text: str) -> frozenset[str]:
    return frozenset(form for word in tokenize(text) for form in generate_word_forms(word))


def correct_action_query(actions: PaletteActionIndex, query: SearchQuery) -> SearchQuery | None:
    """Return the query with one typo corrected so that an action matches, or None."""
    words, vocabulary = (
        [word.text for word in query.words],
        {word for action in actions for word in action.token_sets[1].words},
    )
    corrections = (
        parse_search_query(" ".join((*words[:index], other, *words[index + 1 :])))
        for index, word in enumerate(words)
        if len(word) >= MIN_TYPO_LENGTH
        for other in sorted(generate_typos(word) & vocabulary)
    )
    return next((correction for correction in corrections if match_palette_actions(actions, correction)), None)
