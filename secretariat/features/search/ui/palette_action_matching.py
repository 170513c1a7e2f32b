"""Collect and match the palette's actions: menu entries, page commands and suggestions."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import timedelta
from functools import cache, cached_property

from PySide6.QtGui import QAction
from PySide6.QtWidgets import QMenu

from secretariat.application import Application
from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_money, format_short_day_month
from secretariat.core.registry import get_features
from secretariat.core.routes import (
    LateDuesRoute,
    MeetingRoute,
    MeetingsRoute,
    MeetingStep,
    Route,
    SavedListRoute,
    SendRemindersRoute,
    WriteToParticipantsRoute,
)
from secretariat.features.dues.rules import ZERO
from secretariat.features.events.letter_templates import REMINDER
from secretariat.features.events.rules import NOT_COUNTED
from secretariat.features.meetings.dashboard import list_meetings_to_convene
from secretariat.features.search.rules import MatchQuality
from secretariat.features.search.rules.query_parser import (
    QueryTerm,
    QueryWord,
    SearchQuery,
    get_stop_words,
    parse_search_query,
)
from secretariat.features.search.rules.tokens_and_word_variants import (
    MIN_TYPO_LENGTH,
    generate_typos,
    generate_word_forms,
    tokenize,
)
from secretariat.features.search.ui.palette_commands import DEFAULT_PALETTE_ROUTES, PALETTE_COMMANDS
from secretariat.hookspecs.window import MenuCommand, find_page
from secretariat.ui.widgets.ampersand_safe_controls import strip_menu_markup

_MIN_KEYWORD_PREFIX = 3  # letters needed to match a word outside the title
_NO_PREFIX = 99
_SOON = timedelta(days=30)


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
    """Hold the palette data that depends on the database: details by route, today's actions, saved lists."""

    details: Mapping[Route, str] = field(default_factory=dict)
    actions: tuple[PaletteAction, ...] = ()
    lists: tuple[PaletteAction, ...] = ()


def load_dynamic_actions(app: Application) -> DynamicPaletteActions:
    """Load the palette's dues figures, suggested actions and saved lists. Runs off the UI thread."""
    today = app.today
    debts = app.dues.debts_detail(today)
    details: dict[Route, str] = {
        route: ngettext(
            "{count} member, {amount}",
            "{count} members, {amount}",
            len(rows),
            amount=format_money(sum((row.late for row in rows), ZERO), debts.currency),
        )
        if rows
        else empty_text
        for route, rows, empty_text in (
            (SendRemindersRoute(), debts.list_debtors_to_remind(is_notice=False), _("Nobody to remind today")),
            (LateDuesRoute(), [row for row in debts.rows if row.late], _("Nobody is late")),
        )
    }
    actions = [
        PaletteAction(
            title=_("Convene: {title}", title=meeting.title),
            detail=format_short_day_month(meeting.held_on, today),
            about=meeting.title,
            icon="send",
            route=MeetingRoute(meeting.id, MeetingStep.CONVENE),
        )
        for meeting in list_meetings_to_convene(app.meetings.meetings(), today)
    ]
    coming = [event for event in app.events.rows(today, today + _SOON) if event.state not in NOT_COUNTED]
    actions += [
        PaletteAction(
            title=_("Send a reminder to those registered"),
            about=event.title,
            icon="calendar",
            detail=f"{event.title} · {format_short_day_month(event.starts_on, today)}",
            route=WriteToParticipantsRoute(event.id, REMINDER.name),
        )
        for event in coming
        if event.counts.registered
    ][:1]
    lists = (
        PaletteAction(title=saved_list.name, detail=_("Saved list"), icon="filter", route=SavedListRoute(saved_list.id))
        for saved_list in app.members.saved_lists()
    )
    return DynamicPaletteActions(details, tuple(actions), tuple(lists))


def collect_palette_actions(
    menus: Sequence[MenuCommand], dynamic: DynamicPaletteActions, record_actions: Sequence[PaletteAction] = ()
) -> PaletteActionIndex:
    """Collect all palette actions by priority: today's first, those that only give instructions last."""
    commands = [
        PaletteAction(
            title=_(command.title),
            keywords=_(command.keywords),
            icon=command.icon,
            key=command.title,
            route=command.route,
            instructions=_(command.instructions) if command.instructions else "",
            detail=_(command.instructions)
            if command.instructions
            else dynamic.details.get(command.route) or _get_tab_label(command.route),
            about=_("meeting assembly board")
            if isinstance(command.route, MeetingsRoute)
            else _get_tab_label(command.route),
        )
        for command in PALETTE_COMMANDS
    ]
    hint_keys = {command.title for command in PALETTE_COMMANDS if command.instructions}
    direct, hints = (
        [action for action in commands if (action.key in hint_keys) is is_hint] for is_hint in (False, True)
    )
    with_keywords, others = (
        [action for action in record_actions if bool(action.keywords) is has_keywords] for has_keywords in (True, False)
    )
    return PaletteActionIndex(
        (*dynamic.actions, *with_keywords, *direct, *dynamic.lists, *_iter_menu_actions(menus), *others, *hints)
    )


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
    candidates = [action for action in actions if uses.get(action.key) or action.route in DEFAULT_PALETTE_ROUTES]
    return sorted(candidates, key=lambda action: -uses.get(action.key, 0))[: len(DEFAULT_PALETTE_ROUTES)]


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
