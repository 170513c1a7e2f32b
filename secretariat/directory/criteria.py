"""Questions about the members, on any of their fields: filters and saved lists are made of them.

A criterion holds a plain value (a number with a point, an ISO day, a stored word), whatever the language.
"""

from __future__ import annotations

import enum
import operator
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import date, timedelta
from decimal import Decimal, InvalidOperation
from functools import partial
from typing import Any

from secretariat.base.errors import Refusal
from secretariat.base.formats import number, short_date
from secretariat.base.i18n import N_, _
from secretariat.base.text import bare, is_found, squeeze
from secretariat.directory.rows import OTHER_FACTS, MemberRow
from secretariat.directory.rules import Status
from secretariat.members.rules.criteria import Criterion, Relation
from secretariat.members.rules.extra import ExtraField, ExtraKind
from secretariat.members.transfer.fields import BY_KEY

ALL, UP_TO_DATE, LATE, CANDIDATES, FORMER = "all", "up_to_date", "late", "candidates", "former"
GROUP, SEARCH = "group", "search"
YES, NO = "yes", "no"

Keeps = Callable[[MemberRow], bool]
_EXTRA = "extra."
_MOST_DAYS = 36_500
_SIMPLE = ("str", "date | None")


class Sort(enum.Enum):
    """What a field holds, with what may be asked of it."""

    TEXT = (Relation.CONTAINS, Relation.LACKS, Relation.IS, Relation.BEGINS, Relation.EMPTY, Relation.FILLED)
    NUMBER = (Relation.AT_LEAST, Relation.AT_MOST, Relation.IS, Relation.EMPTY, Relation.FILLED)
    DAY = (Relation.FROM, Relation.UNTIL, Relation.LAST_DAYS, Relation.IS, Relation.EMPTY, Relation.FILLED)
    WORD = (Relation.IS, Relation.IS_NOT, Relation.EMPTY, Relation.FILLED)
    WORDS = (Relation.CONTAINS, Relation.LACKS)  # as the search of the list reads them


_SORTS = {
    ExtraKind.NUMBER: Sort.NUMBER,
    ExtraKind.DATE: Sort.DAY,
    ExtraKind.YES_NO: Sort.WORD,
    ExtraKind.CHOICE: Sort.WORD,
}


@dataclass(frozen=True, slots=True)
class Subject:
    """A field that may be asked about; ``held`` gives what a row has there, a tuple where it has several."""

    key: str
    title: str
    sort: Sort
    held: Callable[[MemberRow], Any]


def state_of(row: MemberRow) -> str:
    """The state chip, beside « Tous », that a row belongs to; "" for none."""
    if row.has_left:
        return FORMER
    if row.is_up_to_date:
        return UP_TO_DATE
    if row.status is Status.LATE:
        return LATE
    return CANDIDATES if row.status is Status.CANDIDATE else ""


def lacking(row: MemberRow) -> tuple[str, ...]:
    """What a record has yet to be completed with."""
    lacks = {
        "email": not row.email,
        "address": not (row.postcode and row.city),
        "phone": not row.phone,
        "representative": not row.representative,
        "founded_on": row.is_undated,
    }
    return tuple(name for name, is_lacking in lacks.items() if is_lacking)


def subjects(extra_fields: Sequence[ExtraField]) -> dict[str, Subject]:
    """Everything that a row tells of a member, by key: what is asked most often first."""
    get = operator.attrgetter
    found = [
        Subject(GROUP, _("Situation"), Sort.WORD, state_of),
        Subject("departement", _("Département"), Sort.WORD, get("departement")),
        Subject("status", _("Status"), Sort.WORD, get("status")),
        Subject("category", _("Category"), Sort.WORD, get("category_id")),
        Subject("college", _("College"), Sort.WORD, get("college_id")),
        Subject("domain", _("Domain"), Sort.WORD, get("domains")),
        Subject("headcount", _("Headcount"), Sort.NUMBER, get("headcount")),
        Subject("balance", _("Balance"), Sort.NUMBER, get("balance")),
        Subject("called", _("Dues called"), Sort.NUMBER, get("called")),
        Subject("paid", _("Dues paid"), Sort.NUMBER, get("paid")),
        Subject("kind", _("Kind"), Sort.WORD, get("kind")),
        Subject("channel", _("Written to by"), Sort.WORD, get("channel")),
        Subject("missing", _("To complete"), Sort.WORD, lacking),
        Subject("representative", _("Representative"), Sort.TEXT, get("representative")),
        Subject(SEARCH, _("The whole record"), Sort.WORDS, get("search_key")),
    ]
    facts: dict[str, Any] = {name: get(name) for name in MemberRow.__dataclass_fields__ if name in BY_KEY}
    facts |= {name: partial(_other, at) for at, name in enumerate(OTHER_FACTS)}
    said = {each.key for each in found}
    for name in (each for each in facts if each not in said and MemberRow.__annotations__.get(each, "str") in _SIMPLE):
        found.append(Subject(name, BY_KEY[name].label, Sort.DAY if BY_KEY[name].tense else Sort.TEXT, facts[name]))
    for field in extra_fields:
        found.append(
            Subject(
                f"{_EXTRA}{field.name}", field.title, _SORTS.get(field.kind, Sort.TEXT), partial(_extra, field.name)
            )
        )
    return {each.key: each for each in found}


def subject_of(key: str, known: Mapping[str, Subject]) -> Subject:
    """The subject of a key; of a field that was removed, what the records still hold under its name."""
    name = key.removeprefix(_EXTRA)
    return known.get(key) or Subject(key, name, Sort.TEXT, partial(_extra, name))


def plain(value: Any) -> str:
    """What a row holds, as a criterion holds it."""
    if isinstance(value, bool):
        return YES if value else NO
    if isinstance(value, float | Decimal):
        return f"{Decimal(str(value)).normalize():f}"
    return "" if value is None else str(value)


def read_criterion(subject: Subject, test: Relation, text: str, today: date) -> Criterion:
    """The criterion of what was typed or chosen. Raises ``Refusal``."""
    if test not in subject.sort.value:
        raise Refusal(N_("“{field}” cannot be compared so."), field=subject.title)
    if test in (Relation.EMPTY, Relation.FILLED):
        return Criterion(subject.key, test)
    if not squeeze(text):
        raise Refusal(N_("Say what “{field}” is compared with, or remove that line."), field=subject.title)
    kind = next((kind for kind, sort in _SORTS.items() if sort is subject.sort is not Sort.WORD), ExtraKind.TEXT)
    kind = ExtraKind.NUMBER if test is Relation.LAST_DAYS else kind
    value = ExtraField(name=subject.key, kind=kind).read(text, today)
    if test is Relation.LAST_DAYS and not (isinstance(value, int) and 0 <= value <= _MOST_DAYS):
        raise Refusal(N_("Type a whole number of days, for example 90."))
    return Criterion(subject.key, test, plain(value))


def typed_value(criterion: Criterion, subject: Subject) -> str:
    """The value of a criterion as it would be typed."""
    with suppress(ValueError, InvalidOperation):
        if subject.sort is Sort.DAY and criterion.test is not Relation.LAST_DAYS:
            return short_date(date.fromisoformat(criterion.value))
        if subject.sort is Sort.NUMBER:
            return number(Decimal(criterion.value))
    return criterion.value


def keeping(criteria: Iterable[Criterion], known: Mapping[str, Subject], today: date) -> Keeps:
    """Whether a row answers every criterion; of several that say what one field *is*, any."""
    groups: dict[object, list[Keeps]] = {}
    for at, each in enumerate(criteria):
        group = groups.setdefault(each.field if each.test is Relation.IS else at, [])
        group.append(_keeps(each, subject_of(each.field, known), today))
    tests = [each[0] if len(each) == 1 else partial(_any, each) for each in groups.values()]
    return tests[0] if len(tests) == 1 else lambda row: all(test(row) for test in tests)


def listing(criteria: Sequence[Criterion], known: Mapping[str, Subject], today: date) -> Keeps:
    """The same for a list, which leaves out those who left unless it asks for a situation, a status or a leaving."""
    keeps = keeping(criteria, known, today)
    if any(_asks_for_former(criteria)):
        return keeps
    return lambda row: not row.has_left and keeps(row)


def _asks_for_former(criteria: Iterable[Criterion]) -> Iterator[bool]:
    for each in criteria:
        yield each.field == "left_on" or (each.test is Relation.IS and each.field in (GROUP, "status"))


def _keeps(criterion: Criterion, subject: Subject, today: date) -> Keeps:
    held, test, value = subject.held, criterion.test, criterion.value
    if test in _OPPOSITES:
        keeps = _keeps(criterion._replace(test=_OPPOSITES[test]), subject, today)
        return lambda row: not keeps(row)
    if test is Relation.FILLED:
        return lambda row: held(row) not in (None, "", ())
    if subject.sort is Sort.WORDS:
        return lambda row: is_found(value, held(row))
    if test is Relation.IS and subject.sort is not Sort.TEXT:
        return lambda row: value in found if isinstance(found := held(row), tuple) else plain(found) == value
    if test in _OF_TEXTS:
        wanted, holds = _comparable(value), _OF_TEXTS[test]
        return lambda row: holds(_comparable(plain(held(row))), wanted)
    if test is Relation.LAST_DAYS:
        return _between(held, date.fromisoformat, today - timedelta(days=int(value)), today)
    read: Callable[[str], Any] = Decimal if test in (Relation.AT_LEAST, Relation.AT_MOST) else date.fromisoformat
    is_low = test in (Relation.AT_LEAST, Relation.FROM)
    return _between(held, read, read(value) if is_low else None, None if is_low else read(value))


_OPPOSITES = {Relation.IS_NOT: Relation.IS, Relation.LACKS: Relation.CONTAINS, Relation.EMPTY: Relation.FILLED}
_OF_TEXTS: dict[Relation, Callable[[str, str], bool]] = {
    Relation.IS: operator.eq,
    Relation.CONTAINS: operator.contains,
    Relation.BEGINS: str.startswith,
}


def _comparable(text: str) -> str:
    """A text as names are compared, a French telephone as it is dialled."""
    return bare(f"0{text[3:]}" if text.startswith("+33") else text)


def _between(held: Callable[[MemberRow], Any], read: Callable[[str], Any], low: Any, high: Any) -> Keeps:
    def keeps(row: MemberRow) -> bool:
        try:
            found = read(plain(held(row)))
            return bool((low is None or low <= found) and (high is None or found <= high))
        except (ValueError, InvalidOperation):  # nothing, or what a list brought in the place of a number or a day
            return False

    return keeps


def _any(tests: Sequence[Keeps], row: MemberRow) -> bool:
    return any(test(row) for test in tests)


def _other(at: int, row: MemberRow) -> Any:
    return row.others[at]


def _extra(name: str, row: MemberRow) -> Any:
    return row.extra.get(name)
