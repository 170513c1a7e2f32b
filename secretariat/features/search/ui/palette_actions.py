"""Collect and match the palette's actions: menu entries, page commands and suggestions."""

from __future__ import annotations

import math
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from typing import NamedTuple

from PySide6.QtGui import QAction
from PySide6.QtWidgets import QMenu

from secretariat.application import Application
from secretariat.core.field_copying import copy_fields
from secretariat.core.i18n import _
from secretariat.core.registry import get_features
from secretariat.core.routes import (
    MeetingsRoute,
    Route,
)
from secretariat.core.search_query import QueryTerm, QueryWord, SearchQuery
from secretariat.core.search_vocabulary import get_stop_words
from secretariat.core.search_words import tokenize
from secretariat.features.search.rules import MatchQuality
from secretariat.hookspecs.palette import (
    PALETTE_COMMANDS,
    PALETTE_DETAILS,
    PALETTE_SUGGESTIONS,
    PaletteCommand,
    PaletteSuggestion,
)
from secretariat.hookspecs.window import MenuCommand, find_page
from secretariat.ui.context import UiContext
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu, strip_menu_markup

_MIN_KEYWORD_PREFIX = 3  # letters needed to match a word outside the title
_NO_PREFIX = 99  # a minimum length that no word reaches
_FREQUENT_COUNT = 5
# What a word is worth by its place in an action, then by how it matches.
_IN_TITLE = 1.0
_IN_KEYWORDS = 0.85
_IN_ABOUT = 0.45
_INFLECTED = 0.95
_BEGUN = 0.9
_SYNONYM = 0.8
_VAGUE_WEIGHT = 0.6
_TITLE_BONUS = 0.25
_CHANGE_SHARE = 0.85  # for an action that changes something, when the user only asks
_PARTIAL_SHARE = 0.65  # of the best score, for an action that lacks a word
_SCORE_DECIMALS = 6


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


class PaletteActionMatch(NamedTuple):
    """Hold an action with the terms of the query that it matches."""

    action: PaletteAction
    quality: MatchQuality
    terms: tuple[QueryTerm, ...]


class PaletteActionIndex(tuple[PaletteAction, ...]):
    """Hold palette actions in order, indexed by word."""

    @cached_property
    def title_words(self) -> list[frozenset[str]]:
        """Return the words of each action's title, without its object."""
        return [_find_words(action.title if action.key else action.title.removesuffix(action.about)) for action in self]

    @cached_property
    def _shares(self) -> dict[str, dict[int, float]]:
        """Return {word: {position of an action: what the word is worth there}}."""
        shares: dict[str, dict[int, float]] = {}
        for position, (action, title) in enumerate(zip(self, self.title_words, strict=True)):
            about = _find_words(action.about)
            keywords = _find_words(action.keywords)
            for words, share in ((about, _IN_ABOUT), (keywords, _IN_KEYWORDS), (title, _IN_TITLE)):
                for word in words:
                    shares.setdefault(word, {})[position] = share
        return shares

    @cached_property
    def words(self) -> frozenset[str]:
        return frozenset(self._shares)

    def find_shares(self, words: Sequence[QueryWord], min_prefix: int) -> dict[int, float]:
        """Return, by position, what the words are worth in each action that has them all."""
        common: dict[int, float] | None = None
        for word in words:
            shares = self._find_word_shares(word, min_prefix)
            if common is None:
                common = shares
            else:
                common = {position: min(shares[position], common[position]) for position in common.keys() & shares}
        return common or {}

    def _find_word_shares(self, word: QueryWord, min_prefix: int) -> dict[int, float]:
        """Return, by position, the best that one word is worth; it matches as a prefix from ``min_prefix`` letters."""
        factors = {}
        if word.is_open and len(word.text) >= min_prefix:
            factors = {other: _BEGUN for other in self.words if other.startswith(word.text)}
        factors |= dict.fromkeys(self.words & word.forms, _INFLECTED)
        factors |= dict.fromkeys(self.words & word.plurals, 1.0)

        shares: dict[int, float] = {}
        for other, factor in factors.items():
            needs_title = factor == _BEGUN and len(word.text) < _MIN_KEYWORD_PREFIX
            for position, share in self._shares[other].items():
                if share == _IN_TITLE or not needs_title:
                    shares[position] = max(shares.get(position, 0), share * factor)
        return shares


def _find_words(text: str) -> frozenset[str]:
    return frozenset(tokenize(text)) - get_stop_words()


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
    commands = list(_iter_command_actions(context, dynamic.details))
    suggestions = dynamic.suggestions

    actions = [copy_fields(PaletteAction, suggestion) for suggestion in suggestions if suggestion.is_timely]
    actions += [action for action in record_actions if action.keywords]
    actions += [action for action in commands if not action.instructions]
    actions += [copy_fields(PaletteAction, suggestion) for suggestion in suggestions if not suggestion.is_timely]
    actions += _iter_menu_actions(menus)
    actions += [action for action in record_actions if not action.keywords]
    actions += [action for action in commands if action.instructions]
    return PaletteActionIndex(actions)


def _iter_command_actions(context: UiContext, details: Mapping[Route, str]) -> Iterator[PaletteAction]:
    is_club = not context.member_kind.has_organisations
    for list_commands in PALETTE_COMMANDS.enabled(context.features):
        for command in list_commands():
            if is_club and command.needs_organisations:
                continue
            yield PaletteAction(
                title=_(command.club_title if is_club and command.club_title else command.title),
                keywords=_(command.keywords),
                icon=command.icon,
                key=command.title,
                route=command.route,
                is_common=command.is_common,
                instructions=_(command.instructions) if command.instructions else "",
                detail=_format_command_detail(command, details),
                about=_format_command_topic(command),
            )


def _format_command_detail(command: PaletteCommand, details: Mapping[Route, str]) -> str:
    if command.instructions:
        return _(command.instructions)
    return details.get(command.route) or _get_tab_label(command.route)


def _format_command_topic(command: PaletteCommand) -> str:
    if isinstance(command.route, MeetingsRoute):
        return _("meeting assembly board")
    return _get_tab_label(command.route)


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
        if parent_title:
            title = _("{name}: {value}", name=parent_title, value=strip_menu_markup(action.text()))
        else:
            title = strip_menu_markup(action.text())

        if isinstance(submenu := action.menu(), QMenu):
            is_group = isinstance(submenu, PlainMenu) and submenu.is_group
            yield from iter_record_actions(name, submenu, "" if is_group else title)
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


@dataclass(slots=True)
class _Candidate:
    """Accumulate how well one action matches the terms of a query."""

    score: float = 0.0
    qualities: dict[QueryTerm, MatchQuality] = field(default_factory=dict)
    is_relevant: bool = False  # a needed term is in its title or keywords


def match_palette_actions(actions: PaletteActionIndex, query: SearchQuery) -> list[PaletteActionMatch]:
    """Return the actions that match the most words of a query, best first.

    A word counts more in a title than among the keywords, and the more so as few actions have it. Vague words such as
    « faire » only decide between actions that have another word.
    """
    needed = [term for term in query.terms if not term.is_vague] or list(query.terms)
    phrases = {term for term in query.terms if term.is_phrase}
    candidates = {
        position: candidate
        for position, candidate in _score_terms(actions, query, needed).items()
        if candidate.is_relevant and phrases <= candidate.qualities.keys()
    }
    _adjust_scores(candidates, actions, query)

    threshold = _PARTIAL_SHARE * max((candidate.score for candidate in candidates.values()), default=0)
    matches = []
    for position in sorted(candidates, key=lambda key: (-round(candidates[key].score, _SCORE_DECIMALS), key)):
        qualities = candidates[position].qualities
        if set(needed) <= qualities.keys() or candidates[position].score >= threshold:
            worst_quality = max(qualities[term] for term in needed if term in qualities)
            matches.append(PaletteActionMatch(actions[position], worst_quality, tuple(qualities)))

    # If the first two both lack a word, the second row goes to an action that has it.
    missing = set(needed).difference(*(match.terms for match in matches[:2]))
    for index, match in enumerate(matches):
        if not missing.isdisjoint(match.terms):
            matches.insert(1, matches.pop(index))
            break
    return matches


def _score_terms(actions: PaletteActionIndex, query: SearchQuery, needed: list[QueryTerm]) -> dict[int, _Candidate]:
    """Score, by position, the actions that have any term of the query or one of its synonyms."""
    candidates: defaultdict[int, _Candidate] = defaultdict(_Candidate)
    for term in query.terms:
        literal = actions.find_shares(term.words, _choose_min_prefix(actions, query, term))
        synonyms = _find_synonym_shares(actions, term)
        positions = literal.keys() | synonyms.keys()
        weight = 1 + 2 / math.log(len(positions) + 2) if term in needed else _VAGUE_WEIGHT

        for position in positions:
            literal_share = literal.get(position, 0)
            synonym_share = synonyms.get(position, 0)
            share = max(literal_share, _SYNONYM * synonym_share)

            candidate = candidates[position]
            candidate.score += weight * share
            if position in literal:
                candidate.qualities[term] = MatchQuality.NAMED if share > _IN_KEYWORDS else MatchQuality.IN_TEXT
            else:
                candidate.qualities[term] = MatchQuality.NEAR
            if term in needed and max(literal_share, synonym_share) > _IN_ABOUT:
                candidate.is_relevant = True
    return candidates


def _choose_min_prefix(actions: PaletteActionIndex, query: SearchQuery, term: QueryTerm) -> int:
    # The last word may be unfinished; another one is a prefix only as an abbreviation.
    if term.words[-1] == query.typed[-1]:
        return 1
    is_known = not actions.words.isdisjoint(term.words[-1].forms)
    return _NO_PREFIX if is_known else _MIN_KEYWORD_PREFIX


def _adjust_scores(candidates: dict[int, _Candidate], actions: PaletteActionIndex, query: SearchQuery) -> None:
    """Favour the actions that a query of several words names, and those that change nothing if it only asks."""
    whole_words, _prefixes = query.highlight_terms
    forms = whole_words.union(*(word.forms for word in query.typed))
    for position, candidate in candidates.items():
        action = actions[position]
        title = actions.title_words[position]
        if len(query.typed) > 1 and title:
            # « combien d’adhérents » is answered by « Adhérents » before « Nouvel adhérent ».
            if not action.instructions:
                candidate.score += _TITLE_BONUS * len(title & forms) / len(title)
            if _is_named_by(action, query):
                candidate.score += _IN_TITLE

        changes_something = action.instructions or (action.route and action.route.permission)
        if query.asks_for_facts and changes_something:
            candidate.score *= _CHANGE_SHARE


def _is_named_by(action: PaletteAction, query: SearchQuery) -> bool:
    """Return whether the whole query is the name of an action's page, or the start of its title or keywords."""
    is_its_page = bool(action.key) and "".join(tokenize(action.about)) == query.concatenated
    # Keywords may begin with another name of the action, such as « export complet ».
    is_other_name = "".join(tokenize(action.keywords)[: len(query.typed)]) == query.concatenated
    return is_its_page or is_other_name or "".join(tokenize(action.title)).startswith(query.concatenated)


def _find_synonym_shares(actions: PaletteActionIndex, term: QueryTerm) -> dict[int, float]:
    shares: dict[int, float] = {}
    for phrase in term.synonyms:
        words = [QueryWord(word) for word in phrase if word not in get_stop_words()]
        for position, share in actions.find_shares(words, _NO_PREFIX).items():
            shares[position] = max(shares.get(position, 0), share)
    return shares
