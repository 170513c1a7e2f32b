"""Evaluate criteria on member fields, for filters and saved lists.

A criterion's value is independent of the language: a number with a point, an ISO date or a stored enum value.
"""

from __future__ import annotations

import operator
from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import suppress
from datetime import date, timedelta
from decimal import Decimal, InvalidOperation
from functools import partial
from typing import Any

from secretariat.core.date_arithmetic import add_months
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.core.locale_formatting import format_number, format_short_date
from secretariat.core.text_normalization import collapse_spaces, matches_search_key, name_key
from secretariat.features.members.rules.extra_fields import ExtraField, ExtraKind
from secretariat.features.members.rules.filter_criteria import Criterion, CriterionOperator
from secretariat.features.members_tab.member_filter_fields import (
    GROUP,
    FilterFieldType,
    MemberFilterField,
    get_filter_field,
)
from secretariat.features.members_tab.rows import MemberRow

YES = "yes"
NO = "no"

MemberPredicate = Callable[[MemberRow], bool]
_MAX_DAYS = 36_500
_MAX_YEARS = 120
_OPPOSITES = {
    CriterionOperator.IS_NOT: CriterionOperator.IS,
    CriterionOperator.LACKS: CriterionOperator.CONTAINS,
    CriterionOperator.EMPTY: CriterionOperator.FILLED,
}
_TEXT_COMPARISONS: dict[CriterionOperator, Callable[[str, str], bool]] = {
    CriterionOperator.IS: operator.eq,
    CriterionOperator.CONTAINS: operator.contains,
    CriterionOperator.BEGINS: str.startswith,
}


def to_criterion_value(value: Any) -> str:
    """Convert a row's value to the language-independent string that a criterion stores."""
    if isinstance(value, bool):
        return YES if value else NO
    if isinstance(value, float | Decimal):
        return f"{Decimal(str(value)).normalize():f}"
    return "" if value is None else str(value)


def parse_criterion(filter_field: MemberFilterField, test: CriterionOperator, text: str, today: date) -> Criterion:
    """Build a criterion from user input. Raises ``UserError`` for an invalid operator or value."""
    if test not in filter_field.field_type.value:
        raise UserError(N_("This condition does not apply to “{field}”. Choose another one."), field=filter_field.title)
    if test in (CriterionOperator.EMPTY, CriterionOperator.FILLED):
        return Criterion(filter_field.key, test)
    if not collapse_spaces(text):
        raise UserError(N_("Enter a value for “{field}”, or remove this line."), field=filter_field.title)

    # The value is parsed as that of a custom field of the same type would be.
    if test.takes_duration or filter_field.field_type is FilterFieldType.NUMBER:
        kind = ExtraKind.NUMBER
    elif filter_field.field_type is FilterFieldType.DAY:
        kind = ExtraKind.DATE
    else:
        kind = ExtraKind.TEXT
    value = ExtraField(name=filter_field.key, kind=kind).parse(text, today)

    if test is CriterionOperator.LAST_DAYS and not (isinstance(value, int) and 0 <= value <= _MAX_DAYS):
        raise UserError(N_("Type a whole number of days, for example 90."))
    if test is CriterionOperator.EMPTY_OR_OLDER and not (isinstance(value, int) and 0 < value <= _MAX_YEARS):
        raise UserError(N_("Type a number of years, for example 3."))
    return Criterion(filter_field.key, test, to_criterion_value(value))


def format_criterion_value(criterion: Criterion, filter_field: MemberFilterField) -> str:
    """Format a criterion's value as the user would type it."""
    with suppress(ValueError, InvalidOperation):
        if filter_field.field_type is FilterFieldType.DAY and not criterion.test.takes_duration:
            return format_short_date(date.fromisoformat(criterion.value))
        if filter_field.field_type is FilterFieldType.NUMBER:
            return format_number(Decimal(criterion.value))
    return criterion.value


def build_member_predicate(
    criteria: Iterable[Criterion], fields: Mapping[str, MemberFilterField], today: date
) -> MemberPredicate:
    """Return a predicate that requires all criteria. Several « is » criteria on one field are alternatives."""
    groups: dict[object, list[MemberPredicate]] = {}
    for index, criterion in enumerate(criteria):
        # Any other criterion is alone in its group, under its index.
        group_key = criterion.field if criterion.test is CriterionOperator.IS else index
        predicate = _build_predicate(criterion, get_filter_field(criterion.field, fields), today)
        groups.setdefault(group_key, []).append(predicate)

    tests = [
        alternatives[0] if len(alternatives) == 1 else partial(_matches_any, alternatives)
        for alternatives in groups.values()
    ]
    if len(tests) == 1:
        return tests[0]
    return lambda row: all(test(row) for test in tests)


def build_list_predicate(
    criteria: Sequence[Criterion], fields: Mapping[str, MemberFilterField], today: date
) -> MemberPredicate:
    """Return the predicate of a member list.

    Former members are excluded unless a criterion selects a situation, a status or a leaving date.
    """
    predicate = build_member_predicate(criteria, fields, today)
    if any(_includes_former_members(criterion) for criterion in criteria):
        return predicate
    return lambda row: row.is_listed and predicate(row)


def _includes_former_members(criterion: Criterion) -> bool:
    selects_situation = criterion.test is CriterionOperator.IS and criterion.field in (GROUP, "status")
    return selects_situation or criterion.field == "left_on"


def _build_predicate(criterion: Criterion, filter_field: MemberFilterField, today: date) -> MemberPredicate:
    get_value = filter_field.get_value
    test = criterion.test
    value = criterion.value

    if test in _OPPOSITES:
        predicate = _build_predicate(criterion._replace(test=_OPPOSITES[test]), filter_field, today)
        return lambda row: not predicate(row)
    if test is CriterionOperator.FILLED:
        return lambda row: get_value(row) not in (None, "", ())

    if filter_field.field_type is FilterFieldType.WORDS:
        return lambda row: matches_search_key(value, get_value(row))
    if test is CriterionOperator.IS and filter_field.field_type is not FilterFieldType.TEXT:
        return lambda row: _has_value(get_value(row), value)
    if test in _TEXT_COMPARISONS:
        expected = _normalize_for_match(value)
        compare = _TEXT_COMPARISONS[test]
        return lambda row: compare(_normalize_for_match(to_criterion_value(get_value(row))), expected)

    if test is CriterionOperator.LAST_DAYS:
        return _build_range_predicate(get_value, date.fromisoformat, today - timedelta(days=int(value)), today)
    if test is CriterionOperator.EMPTY_OR_OLDER:
        first_day = add_months(today, -12 * int(value)) + timedelta(days=1)
        is_recent = _build_range_predicate(get_value, date.fromisoformat, first_day, None)
        return lambda row: not is_recent(row)

    parse: Callable[[str], Any] = date.fromisoformat
    if test in (CriterionOperator.AT_LEAST, CriterionOperator.AT_MOST):
        parse = Decimal
    if test in (CriterionOperator.AT_LEAST, CriterionOperator.FROM):
        return _build_range_predicate(get_value, parse, low=parse(value), high=None)
    return _build_range_predicate(get_value, parse, low=None, high=parse(value))


def _has_value(actual: Any, expected: str) -> bool:
    """Return whether a row's value, or one of them if it is a tuple, is the criterion's."""
    if isinstance(actual, tuple):
        return expected in actual
    return to_criterion_value(actual) == expected


def _normalize_for_match(text: str) -> str:
    """Normalize text as names are, after putting a French phone number in national format."""
    return name_key(f"0{text.removeprefix('+33')}" if text.startswith("+33") else text)


def _build_range_predicate(
    get_value: Callable[[MemberRow], Any], parse: Callable[[str], Any], low: Any, high: Any
) -> MemberPredicate:
    def predicate(row: MemberRow) -> bool:
        try:
            value = parse(to_criterion_value(get_value(row)))
            return bool((low is None or low <= value) and (high is None or value <= high))
        except (ValueError, InvalidOperation):  # empty, or imported text that is not a number or date
            return False

    return predicate


def _matches_any(tests: Sequence[MemberPredicate], row: MemberRow) -> bool:
    return any(test(row) for test in tests)
