"""The filters of the members’ list: what they keep, and those in force."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from functools import cached_property
from operator import attrgetter
from typing import TYPE_CHECKING, Any

from PySide6.QtCore import QObject

from secretariat.base.geography import departement_label
from secretariat.base.i18n import _, pgettext
from secretariat.base.text import fold
from secretariat.directory.rows import MemberRow
from secretariat.directory.rules import STATUS_LABELS, Status
from secretariat.members.rules import CHANNEL_LABELS, Channel
from secretariat.ui.members.columns import other_columns
from secretariat.ui.members.setting import Setting
from secretariat.ui.widgets.columns import Column

if TYPE_CHECKING:
    from secretariat.ui.members.page import MembersPage


ALL, UP_TO_DATE, LATE, CANDIDATES, FORMER = "all", "up_to_date", "late", "candidates", "former"

STATES = (ALL, UP_TO_DATE, LATE, CANDIDATES, FORMER)

_HEADCOUNTS = ((0, 9), (10, 25), (26, 50), (51, 250), (251, None))
_MOST_VALUES = 20
_WAITING = frozenset({Status.CANDIDATE, Status.PROSPECT})


@dataclass(frozen=True, slots=True, kw_only=True)
class Choice:
    """One value of a filter: what it is called, and which rows it keeps."""

    value: str
    text: str
    keeps: Callable[[MemberRow], bool]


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


def state_of(row: MemberRow) -> str:
    """The state chip, beside « Tous », that a row belongs to; "" for none."""
    if row.has_left:
        return FORMER
    if row.is_up_to_date:
        return UP_TO_DATE
    if row.status is Status.LATE:
        return LATE
    return CANDIDATES if row.status in _WAITING else ""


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
    known = tuple(rows)

    def used(name: str) -> set[Any]:
        return set(map(attrgetter(name), known))

    filters = (
        FieldFilter(key="departement", title=_("Département"), find=lambda: (
            _equal("departement", code, departement_label(code)) for code in sorted(used("departement") - {""})
        )),
        FieldFilter(key="college", title=_("College"), find=lambda: _of_groups("college_id", setting.colleges, used)),
        FieldFilter(key="category", title=_("Category"), find=lambda: _of_groups(
            "category_id", setting.categories, used
        )),
        FieldFilter(key="status", title=_("Status"), find=lambda: (
            _equal("status", status, _(label)) for status, label in STATUS_LABELS.items()
            if any(row.status is status and not row.has_left for row in known)
        )),
        FieldFilter(key="channel", title=_("Written to by"), find=lambda: (
            _equal("channel", channel, _(CHANNEL_LABELS[channel])) for channel in Channel
        )),
        FieldFilter(key="domain", title=_("Domain"), find=lambda: map(
            _holds, sorted({domain for row in known for domain in row.domains}, key=str.casefold)
        )),
        FieldFilter(key="headcount", title=_("Headcount"), find=lambda: (
            *(_between(low, high) for low, high in _HEADCOUNTS),
            Choice(value="none", text=_("Not known"), keeps=lambda row: row.headcount is None),
        )),
        FieldFilter(key="missing", title=_("To complete"), find=lambda: (
            Choice(value="email", text=_("Without e-mail"), keeps=lambda row: not row.email),
            Choice(value="address", text=_("Without address"), keeps=lambda row: not (row.postcode and row.city)),
            Choice(value="phone", text=_("Without phone"), keeps=lambda row: not row.phone),
            Choice(value="representative", text=_("Without representative"), keeps=lambda row: not row.representative),
            Choice(value="founded_on", text=_("Without founding day"), keeps=lambda row: row.is_undated),
        )),
        *(_of_values(each, known) for each in other_columns(setting.extra_fields)),
    )
    return {each.key: each for each in filters}


def _of_groups(field: str, groups: Iterable[Any], used: Callable[[str], set[Any]]) -> Iterable[Choice]:
    held = used(field)
    return (_equal(field, each.id, each.name) for each in groups if each.id in held)


def _of_values(column: Column, rows: Iterable[MemberRow]) -> FieldFilter:
    """The texts of a column, unless they are too many to choose from."""

    def choice(text: str) -> Choice:
        return Choice(value=text, text=text or _("Not filled in"), keeps=lambda row: column.text(row) == text)

    def find() -> Iterable[Choice]:
        held: set[str] = set()
        for row in rows:
            held.add(column.text(row))
            if len(held) > _MOST_VALUES:
                return ()
        return map(choice, sorted(held, key=lambda text: (not text, fold(text)))) if len(held) > 1 else ()

    return FieldFilter(key=column.key, title=column.title(), find=find)


def _equal(field: str, value: Any, text: str) -> Choice:
    wanted = attrgetter(field)
    return Choice(value=str(value), text=text, keeps=lambda row: bool(wanted(row) == value))


def _holds(domain: str) -> Choice:
    return Choice(value=domain, text=domain, keeps=lambda row: domain in row.domains)


def _between(low: int, high: int | None) -> Choice:
    def keeps(row: MemberRow) -> bool:
        return row.headcount is not None and low <= row.headcount and (high is None or row.headcount <= high)

    text = _("{low} and more", low=low) if high is None else _("{low} to {high}", low=low, high=high)
    return Choice(value=f"{low}-{high or ''}", text=text, keeps=keeps)


class Filtering(QObject):
    """Puts filters in force and takes them away; the toolbar shows them."""

    def __init__(self, page: MembersPage) -> None:
        super().__init__(page)
        self.page = page
        self.is_archived = False

    def search(self, text: str) -> None:
        """Keep the members that hold every word."""
        self.page.model.set_search(text)

    def choose_state(self, state: str) -> None:
        """Keep the members of a chip."""
        self.page.model.set_filter("state", keeps_state(state))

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
        self.page.model.set_filter(key, choice.keeps if choice is not None else None)

    def in_force(self, *typed: str) -> str:
        """« Filtres en vigueur : En retard, Niort. », with what was ``typed`` if need be; nothing without filters."""
        toolbar = self.page.toolbar
        state = toolbar.chips.current()
        chosen = (toolbar.filters[key].choice(value) for key, value in toolbar.values.items())
        words = (
            "" if state == ALL else state_word(state), *(each.text for each in chosen if each),
            _("Archived records") if self.is_archived else "", *typed,
        )  # fmt: skip
        found = ", ".join(filter(None, words))
        return _("Filters in force: {filters}.", filters=found) if found else ""

    def clear(self) -> None:
        """Show everybody again."""
        toolbar = self.page.toolbar
        for key in tuple(toolbar.values):
            self.set_field(key, "")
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
