"""The filters of the members’ list: what they keep, and those in force."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from functools import cached_property
from typing import TYPE_CHECKING, Any

from PySide6.QtCore import QObject
from PySide6.QtWidgets import QMenu

from secretariat.base.formats import number
from secretariat.base.geography import departement_label
from secretariat.base.i18n import _, ngettext, pgettext
from secretariat.base.text import fold
from secretariat.directory.criteria import (
    ALL,
    CANDIDATES,
    FORMER,
    GROUP,
    LATE,
    SEARCH,
    UP_TO_DATE,
    Subject,
    keeping,
    listing,
    plain,
    state_of,
    subjects,
)
from secretariat.directory.rows import MemberRow
from secretariat.directory.rules import STATUS_LABELS
from secretariat.members.rows import SavedListRow
from secretariat.members.rules import CHANNEL_LABELS
from secretariat.members.rules.criteria import Criterion, Relation
from secretariat.ui.members.columns import other_columns
from secretariat.ui.members.setting import Setting
from secretariat.ui.widgets.columns import Column

if TYPE_CHECKING:
    from secretariat.ui.members.page import MembersPage


STATES = (ALL, UP_TO_DATE, LATE, CANDIDATES, FORMER)

_HEADCOUNTS = ((0, 9), (10, 25), (26, 50), (51, 250), (251, None))
_MOST_VALUES = 20
_HEADCOUNT, _LIST = "headcount", "list"


@dataclass(frozen=True, slots=True, kw_only=True)
class Choice:
    """One value of a filter: what it is called, and what the rows that it keeps answer."""

    value: str
    text: str
    criteria: tuple[Criterion, ...]


@dataclass(frozen=True, kw_only=True)
class FieldFilter:
    """A filter on one field with its choices, found when they are first looked at; only those that some row answers are
    worth offering."""

    key: str
    title: str
    find: Callable[[], Iterable[Choice]]

    @cached_property
    def choices(self) -> tuple[Choice, ...]:
        return tuple(self.find())

    def choice(self, value: str) -> Choice | None:
        return next((choice for choice in self.choices if choice.value == value), None)


def state_word(state: str) -> str:
    """The words of a state chip."""
    return {
        ALL: pgettext("members", "All"),
        UP_TO_DATE: _("Nothing overdue"),
        LATE: _("Late"),
        CANDIDATES: _("Candidates"),
        FORMER: pgettext("members", "Former"),
    }[state]


def keeps_state(state: str) -> Callable[[MemberRow], bool]:
    """What a state chip keeps; « Tous » leaves out only those who left."""
    if state == ALL:
        return lambda row: not row.has_left
    return lambda row: state_of(row) == state


def count_states(rows: Iterable[MemberRow]) -> dict[str, int]:
    """The numbers of the state chips."""
    counts = dict.fromkeys(STATES, 0)
    for row in rows:
        state = state_of(row)
        if state:
            counts[state] += 1
        counts[ALL] += state != FORMER
    return counts


def field_filters(rows: Iterable[MemberRow], setting: Setting) -> dict[str, FieldFilter]:
    """Every field filter, with the choices that the rows call for."""
    known, asked = tuple(rows), subjects(setting.extra_fields)

    def used(key: str) -> set[Any]:
        return set(map(asked[key].held, known))

    def among(key: str, words: Callable[[], Iterable[tuple[Any, str]]]) -> FieldFilter:
        return FieldFilter(key=key, title=asked[key].title, find=lambda: (_equal(key, *each) for each in words()))

    def groups(key: str, of: Iterable[Any]) -> list[tuple[int, str]]:
        held = used(key)
        return [(each.id, each.name) for each in of if each.id in held]

    filters = (
        among("departement", lambda: ((code, departement_label(code)) for code in sorted(used("departement") - {""}))),
        among("college", lambda: groups("college", setting.colleges)),
        among("category", lambda: groups("category", setting.categories)),
        among(
            "status",
            lambda: (
                (status, _(label))
                for status, label in STATUS_LABELS.items()
                if any(row.status is status and not row.has_left for row in known)
            ),
        ),
        among("channel", lambda: ((channel, _(label)) for channel, label in CHANNEL_LABELS.items())),
        among(
            "domain",
            lambda: (
                (each, each) for each in sorted({domain for row in known for domain in row.domains}, key=str.casefold)
            ),
        ),
        FieldFilter(
            key=_HEADCOUNT,
            title=_("Headcount"),
            find=lambda: (
                *(_between(low, high) for low, high in _HEADCOUNTS),
                Choice(value="none", text=_("Not known"), criteria=(Criterion(_HEADCOUNT, Relation.EMPTY),)),
            ),
        ),
        among(
            "missing",
            lambda: (
                ("email", _("Without e-mail")),
                ("address", _("Without address")),
                ("phone", _("Without phone")),
                ("representative", _("Without representative")),
                ("founded_on", _("Without founding day")),
            ),
        ),
        *(_of_values(each, asked[each.key], known) for each in other_columns(setting.extra_fields)),
    )
    return {each.key: each for each in filters}


def _of_values(column: Column, subject: Subject, rows: Iterable[MemberRow]) -> FieldFilter:
    """The texts of a column, unless they are too many to choose from."""

    def choice(text: str, value: str) -> Choice:
        criterion = Criterion(subject.key, Relation.IS if text else Relation.EMPTY, value)
        return Choice(value=text, text=text or _("Not filled in"), criteria=(criterion,))

    def find() -> Iterable[Choice]:
        held: dict[str, str] = {}
        for row in rows:
            held[column.text(row)] = plain(subject.held(row))
            if len(held) > _MOST_VALUES:
                return ()
        texts = sorted(held, key=lambda text: (not text, fold(text))) if len(held) > 1 else ()
        return (choice(text, held[text]) for text in texts)

    return FieldFilter(key=column.key, title=column.title(), find=find)


def _equal(key: str, value: Any, text: str) -> Choice:
    return Choice(value=str(value), text=text, criteria=(Criterion(key, Relation.IS, str(value)),))


def _between(low: int, high: int | None) -> Choice:
    bounds = ((Relation.AT_LEAST, low), (Relation.AT_MOST, high))
    criteria = tuple(Criterion(_HEADCOUNT, test, str(bound)) for test, bound in bounds if bound is not None)
    text = _("{low} and more", low=low) if high is None else _("{low} to {high}", low=low, high=high)
    return Choice(value=f"{low}-{high or ''}", text=text, criteria=criteria)


class Filtering(QObject):
    """Puts filters in force and takes them away; the toolbar shows them."""

    word_of = staticmethod(state_word)

    def __init__(self, page: MembersPage) -> None:
        super().__init__(page)
        self.page = page
        self.is_archived = False
        self.subjects = subjects(page.setting.extra_fields)
        self.criteria: tuple[Criterion, ...] = ()
        self.saved: SavedListRow | None = None
        self._wanted_id: int | None = None

    def follow(self, rows: Iterable[MemberRow]) -> None:
        """The members were read again: offer what they call for, and ask a list in force as it now is, today."""
        page = self.page
        self.subjects, filters = subjects(page.setting.extra_fields), field_filters(rows, page.setting)
        for removed in page.toolbar.values.keys() - filters.keys():  # an own field that is no more, or has a new name
            self.set_field(removed, "")
        page.toolbar.set_filters(filters)
        wanted, self._wanted_id = self._wanted_id, None
        if wanted is not None:
            self.show_list(wanted)
        elif self.saved is not None:
            saved = self._saved(self.saved.id)
            self._set_criteria(saved.criteria if saved else (), saved)

    def show_list(self, list_id: int) -> None:
        """Show those who answer a saved list, and nothing else filters."""
        if (saved := self._saved(list_id)) is None:
            self.page.context.notify(_("This list no longer exists."), kind="refused")
        else:
            self.show_criteria(saved.criteria, saved)

    def follow_list(self, list_id: int) -> None:
        """The same for one that was just saved, once it is read."""
        self._wanted_id = list_id
        self.page.live.again()

    def show_criteria(self, criteria: tuple[Criterion, ...], saved: SavedListRow | None = None) -> None:
        """Show those who answer these criteria, and nothing else filters."""
        self.clear()
        self._set_criteria(criteria, saved)

    def drop_criteria(self) -> None:
        """Leave the list or the criteria; the other filters stay."""
        self._set_criteria((), None)

    def asked(self) -> tuple[Criterion, ...]:
        """All that is in force, as criteria."""
        toolbar = self.page.toolbar
        state, typed = toolbar.chips.current(), toolbar.search.text().strip()
        return (
            *([Criterion(GROUP, Relation.IS, state)] if state != ALL else []),
            *self.criteria,
            *(criterion for choice in self._chosen() for criterion in choice.criteria),
            *([Criterion(SEARCH, Relation.CONTAINS, typed)] if typed else []),
        )

    def count_of(self, saved: SavedListRow) -> int:
        """How many answer a saved list today."""
        return sum(map(listing(saved.criteria, self.subjects, self.page.setting.today), self.page.model.rows))

    def _saved(self, list_id: int) -> SavedListRow | None:
        return next((each for each in self.page.setting.lists if each.id == list_id), None)

    def _set_criteria(self, criteria: tuple[Criterion, ...], saved: SavedListRow | None) -> None:
        page, had_some = self.page, bool(self.criteria)
        self.criteria, self.saved = criteria, saved
        said = ngettext("{count} criterion", "{count} criteria", len(criteria)) if criteria else ""
        page.toolbar.set_listed(saved.name if saved else said)
        page.model.set_filter(_LIST, listing(criteria, self.subjects, page.setting.today) if criteria else None)
        if had_some != bool(criteria):
            self.choose_state(page.toolbar.chips.current())

    def _chosen(self) -> list[Choice]:
        toolbar = self.page.toolbar
        return [*filter(None, (toolbar.filters[key].choice(value) for key, value in toolbar.values.items()))]

    def search(self, text: str) -> None:
        """Keep the members that hold every word."""
        self.page.model.set_search(text)

    def choose_state(self, state: str) -> None:
        """Keep the members of a chip; a list says by itself whether it holds those who left."""
        self.page.model.set_filter("state", None if self.criteria and state == ALL else keeps_state(state))

    def set_field(self, key: str, value: str) -> None:
        """Put a field filter in force, or take it away with an empty value."""
        toolbar = self.page.toolbar
        values = dict(toolbar.values)
        each = toolbar.filters.get(key)
        choice = each.choice(value) if each is not None and value else None
        if choice is None:
            values.pop(key, None)
        else:
            values[key] = value
        toolbar.set_values(values)
        keeps = None if choice is None else keeping(choice.criteria, self.subjects, self.page.setting.today)
        self.page.model.set_filter(key, keeps)

    def in_force(self, *typed: str) -> str:
        """« Filtres en vigueur : En retard, Niort. », with what was ``typed`` if need be; nothing without filters."""
        toolbar = self.page.toolbar
        state = toolbar.chips.current()
        words = (
            toolbar.listed,
            "" if state == ALL else state_word(state),
            *(each.text for each in self._chosen()),
            _("Archived records") if self.is_archived else "",
            *typed,
        )
        found = ", ".join(filter(None, words))
        return _("Filters in force: {filters}.", filters=found) if found else ""

    def clear(self) -> None:
        """Show everybody again."""
        toolbar = self.page.toolbar
        for key in tuple(toolbar.values):
            self.set_field(key, "")
        self.drop_criteria()
        if self.is_archived:
            self.show_archived(False)
        toolbar.search.clear()
        self.page.model.set_search("")
        toolbar.chips.choose(ALL)

    def show_archived(self, is_archived: bool) -> None:
        """Show the records that were put away instead of the others."""
        if is_archived != self.is_archived:
            self.is_archived = self.page.toolbar.is_archived = is_archived
            self.page.toolbar.fit()
            self.page.read()

    def offer_lists(self, menu: QMenu) -> None:
        """At the head of « Filtres »: the saved lists with their numbers, and how to make one."""

        def open_list(saved: SavedListRow | None) -> None:
            from secretariat.ui.members import lists

            lists.open_list(self.page, saved)

        if self.is_archived:
            return
        for each in self.page.setting.lists:
            action = menu.addAction(f"{each.name} ({number(self.count_of(each))})")
            action.setCheckable(True)
            action.setChecked(self.saved is not None and self.saved.id == each.id)
            action.triggered.connect(lambda on, id_=each.id: self.show_list(id_) if on else self.drop_criteria())
        if self.saved is not None and not self.page.app.store.is_read_only:
            menu.addAction(_("Change this list…")).triggered.connect(lambda: open_list(self.saved))
        said = _("Save as a list, or add criteria…") if self.asked() else _("New list, on any field…")
        menu.addAction(said).triggered.connect(lambda: open_list(None))
        menu.addSeparator()
