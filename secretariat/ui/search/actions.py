"""The actions that the search offers: those of the menus, those of the pages, and those that wait today."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import timedelta
from functools import cache, cached_property

from PySide6.QtGui import QAction
from PySide6.QtWidgets import QMenu

from secretariat.application import Application
from secretariat.base.formats import day_month, money
from secretariat.base.i18n import _, ngettext
from secretariat.directory.places import (
    LateDues,
    Meetings,
    MeetingStep,
    OneList,
    OneMeeting,
    Place,
    Program,
    Reminding,
    WritingToGuests,
)
from secretariat.dues.rules import ZERO
from secretariat.events.phrases import REMINDER
from secretariat.events.rules import NOT_COUNTED
from secretariat.search.rules import Fit
from secretariat.search.rules.questions import Question, Term, Word, question_of, small_words
from secretariat.search.rules.words import SLIPS_FROM, forms, slips, tokens
from secretariat.ui.home.page import to_convene
from secretariat.ui.menus import ACTIONS, Menus
from secretariat.ui.pages import tab_of
from secretariat.ui.search.known import KNOWN, USUAL
from secretariat.ui.widgets.basics import key_text

_SUGGESTS_FROM = 3  # letters of a word that is not in the title
_NEVER = 99
_SOON = timedelta(days=30)


@dataclass(frozen=True, kw_only=True)
class Offer:
    """Something to do: at a ``place``, or by an ``action`` of the menus; with a ``menu``, it is only pointed at.

    ``words`` are others that people type for it; ``about`` is what it is done to, and finds it only beside them.
    ``key`` names it for counting how often it serves; one that is there for today only has none.
    """

    title: str
    detail: str = ""
    words: str = ""
    about: str = ""
    icon: str = "play"
    key: str = ""
    place: Place | None = None
    action: QAction | None = None
    menu: QMenu | None = None
    way: str = ""  # what is left to do at its place

    @cached_property
    def said(self) -> tuple[_Said, _Said, _Said]:
        """Its title without what it is about, that with its other words, and all."""
        own = self.title.removesuffix(self.about) if not self.key else self.title
        return _Said(own), _Said(f"{own} {self.words}"), _Said(f"{own} {self.words} {self.about}")


class _Said:
    def __init__(self, text: str) -> None:
        self.words = frozenset(tokens(text)) - small_words()
        self._line = " " + " ".join(self.words)

    def holds(self, term: Term, begun_from: int) -> bool:
        return all(
            not self.words.isdisjoint(word.forms)
            or (word.is_open and len(word.text) >= begun_from and f" {word.text}" in self._line)
            for word in term.words
        )


class Offers(tuple[Offer, ...]):
    """Offers in their order, found by their words."""

    @cached_property
    def _ranks(self) -> tuple[dict[str, set[int]], dict[str, set[int]]]:
        whole, begun = dict[str, set[int]](), dict[str, set[int]]()
        for rank, offer in enumerate(self):
            for word in offer.said[2].words:
                whole.setdefault(word, set()).add(rank)
                for length in range(1, len(word) + 1):
                    begun.setdefault(word[:length], set()).add(rank)
        return whole, begun

    def with_any(self, words: frozenset[str], beginning: str) -> list[Offer]:
        """Those that hold one of these words, or a word that begins so."""
        whole, begun = self._ranks
        ranks = begun.get(beginning, set()).union(*(whole[word] for word in whole.keys() & words))
        return [self[rank] for rank in sorted(ranks)]


@dataclass(frozen=True, slots=True)
class Today:
    """What actions would touch now: the second line of some, by their place, and those that only today has."""

    details: Mapping[Place, str] = field(default_factory=dict)
    offers: tuple[Offer, ...] = ()
    lists: tuple[Offer, ...] = ()


def read_today(app: Application) -> Today:
    """Asked away from the window."""
    today = app.today
    debts = app.dues.debts_sheet(today)
    details: dict[Place, str] = {
        place: ngettext(
            "{count} member, {amount}",
            "{count} members, {amount}",
            len(rows),
            amount=money(sum((row.late for row in rows), ZERO), debts.currency),
        )
        if rows
        else nobody
        for place, rows, nobody in (
            (Reminding(), debts.to_write(is_notice=False), _("Nobody to remind today")),
            (LateDues(), [row for row in debts.rows if row.late], _("Nobody is late")),
        )
    }
    offers = [
        Offer(
            title=_("Convene: {title}", title=each.title),
            detail=day_month(each.held_on, today),
            about=each.title,
            icon="send",
            place=OneMeeting(each.id, MeetingStep.CONVENE),
        )
        for each in to_convene(app.meetings.meetings(), today)
    ]
    coming = [each for each in app.events.rows(today, today + _SOON) if each.state not in NOT_COUNTED]
    offers += [
        Offer(
            title=_("Send a reminder to those registered"),
            about=each.title,
            icon="calendar",
            detail=f"{each.title} · {day_month(each.starts_on, today)}",
            place=WritingToGuests(each.id, REMINDER.name),
        )
        for each in coming
        if each.counts.registered
    ][:1]
    lists = (
        Offer(title=each.name, detail=_("Saved list"), icon="filter", place=OneList(each.id))
        for each in app.members.saved_lists()
    )
    return Today(details, tuple(offers), tuple(lists))


def all_offers(menus: Menus, today: Today, in_hand: Sequence[Offer] = ()) -> Offers:
    """Those of today first; those of the record ``in_hand`` before what only tells the way to them."""
    known = [
        Offer(
            title=_(each.title),
            words=_(each.words),
            icon=each.icon,
            key=each.title,
            place=each.place,
            way=_(each.way) if each.way else "",
            detail=_(each.way) if each.way else today.details.get(each.place) or _where(each.place),
            about=_("meeting assembly board") if isinstance(each.place, Meetings) else _where(each.place),
        )
        for each in KNOWN
    ]
    ways = {each.title for each in KNOWN if each.way}
    found, hints = ([each for each in known if (each.key in ways) is is_way] for is_way in (False, True))
    worded, others = ([each for each in in_hand if bool(each.words) is has_words] for has_words in (True, False))
    return Offers((*today.offers, *worded, *found, *today.lists, *_of_menus(menus), *others, *hints))


def _where(place: Place) -> str:
    return _("Association") if isinstance(place, Program) else _(tab_of(place).label)


def _of_menus(menus: Menus) -> Iterator[Offer]:
    declared = {each.name: each for each in ACTIONS}
    for name, action in menus.actions.items():
        entry = declared.get(name)
        if action.isEnabled() and name != "find_everywhere":
            keys = key_text(action.shortcut().toString())
            yield Offer(
                title=_plain(action.text()).lstrip("123456789 "),
                key=name,
                words=action.data() or "",
                detail=" · ".join(filter(None, (_plain(menus.titles[name]), keys))),
                action=menus.actions[entry.shown_by] if entry is not None and entry.shown_by else action,
            )
    for title, action in menus.choices:
        said = _("{name}: {value}", name=_plain(title), value=_plain(action.text()))
        yield Offer(title=said, detail=_plain(_("&View")), words=_("mode display"), icon="settings", action=action)


def of_record(name: str, menu: QMenu, above: str = "") -> Iterator[Offer]:
    """What the menu of a record offers. Only what opens a form is done from here: the rest is shown in its menu."""
    for action in menu.actions():
        title = _("{name}: {value}", name=above, value=_plain(action.text())) if above else _plain(action.text())
        if isinstance(below := action.menu(), QMenu):
            yield from of_record(name, below, title)
        elif action.isEnabled() and not action.isSeparator():
            yield Offer(
                title=title,
                detail=name,
                words=action.data() or "",
                action=action,
                menu=None if action.text().endswith("…") else menu,
            )


def _plain(text: str) -> str:
    return text.replace("&&", "\0").replace("&", "").replace("\0", "&").rstrip("…")


def usual_offers(offers: Sequence[Offer], uses: Mapping[str, int]) -> list[Offer]:
    """Those that served most at this seat, then those that serve everybody."""
    known = [each for each in offers if uses.get(each.key) or each.place in USUAL]
    return sorted(known, key=lambda each: -uses.get(each.key, 0))[: len(USUAL)]


def fitting(offers: Offers, question: Question) -> list[tuple[Offer, Fit]]:
    """The offers that hold the words, the best first. Beside others, « faire » and « changer » need not be held."""
    vague = _all_forms(_("make change see open send print create add want everybody all"))
    needed = [term for term in question.terms if term.words[0].text not in vague] or list(question.terms)
    near = {
        term: [Term(tuple(Word(each) for each in phrase if each not in small_words())) for phrase in term.synonyms]
        for term in question.terms
    }
    # Nearly all offers lack the first word that is needed, and are not looked at more closely.
    begun = needed[0].words[0].text
    firsts = frozenset[str]().union(*(each.words[0].forms for each in (needed[0], *near[needed[0]]) if each.words))
    found = []
    for rank, offer in enumerate(offers.with_any(firsts, begun)):
        title, own, whole = offer.said
        fits = {}
        for term in question.terms:
            if title.holds(term, 1):
                fits[term] = Fit.NAMED
            elif whole.holds(term, _SUGGESTS_FROM):
                fits[term] = Fit.SAYS
            elif any(whole.holds(other, _NEVER) for other in near[term]):
                fits[term] = Fit.NEAR
            elif term in needed:
                break
        else:
            is_meant = not offer.about or any(
                fit is Fit.NAMED or any(own.holds(each, _SUGGESTS_FROM) for each in (term, *near[term]))
                for term, fit in fits.items()
                if term in needed
            )
            if is_meant and fits:
                fit = max(fits[term] for term in needed)
                named = sum(each is Fit.NAMED for each in fits.values())
                is_begun = bool(question.typed[1:]) and "".join(tokens(offer.title)).startswith(question.whole)
                found.append(((fit is Fit.NEAR, -len(fits), -named, fit, not is_begun, rank), offer, fit))
    found.sort(key=lambda each: each[0])
    # Where none holds every word, only those that come as close as the first one are worth a line.
    is_loose = bool(found) and -found[0][0][1] < len(question.terms)
    return [(offer, fit) for order, offer, fit in found if not is_loose or order[:3] == found[0][0][:3]]


@cache
def _all_forms(text: str) -> frozenset[str]:
    return frozenset(form for word in tokens(text) for form in forms(word))


def meant(offers: Offers, question: Question) -> Question | None:
    """The question with one slip mended, if an action answers it then."""
    words, known = [word.text for word in question.words], {word for each in offers for word in each.said[1].words}
    mended = (
        question_of(" ".join((*words[:at], other, *words[at + 1 :])))
        for at, word in enumerate(words)
        if len(word) >= SLIPS_FROM
        for other in sorted(slips(word) & known)
    )
    return next((each for each in mended if fitting(offers, each)), None)
