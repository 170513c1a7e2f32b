"""Evaluate criteria on member fields, for filters and saved lists.

A criterion's value is independent of the language: a number with a point, an ISO date or a stored enum value.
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

from secretariat.application import Application
from secretariat.core.date_arithmetic import add_months
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_number, format_short_date
from secretariat.core.member_kind import MemberKind
from secretariat.core.text_normalization import collapse_spaces, matches_search_key, name_key
from secretariat.features.members.fields.importable_fields import BY_KEY
from secretariat.features.members.rules.extra_fields import ExtraField, ExtraKind
from secretariat.features.members.rules.field_definitions import OrganisationField
from secretariat.features.members.rules.filter_criteria import Criterion, CriterionOperator
from secretariat.features.members.rules.members import get_category_title
from secretariat.features.members_tab.member_display_status import MemberStatus
from secretariat.features.members_tab.rows import OTHER_FIELDS, MemberRow
from secretariat.hookspecs.members_tab import MEMBER_DATE_FILTERS, MemberDateField

ALL = "all"
UP_TO_DATE = "up_to_date"
LATE = "late"
CANDIDATES = "candidates"
FORMER = "former"
UNPAID = "unpaid"
NOT_RENEWED = "not_renewed"
GROUP = "group"
SEARCH = "search"
ACTIVITY = "activity"
ACTIVITY_OR_RENEWAL = "activity_or_renewal"
MISSING = "missing"
PAPERS = "papers"
IMAGE_RIGHTS = "image_rights"
YES = "yes"
NO = "no"

MemberPredicate = Callable[[MemberRow], bool]
_CUSTOM_FIELD_PREFIX = "extra."
_MAX_DAYS = 36_500
_MAX_YEARS = 120
_SIMPLE_TYPES = ("str", "date | None")


class FilterFieldType(enum.Enum):
    """List the types of filter field; each value is the tuple of operators that the type supports."""

    TEXT = (
        CriterionOperator.CONTAINS,
        CriterionOperator.LACKS,
        CriterionOperator.IS,
        CriterionOperator.BEGINS,
        CriterionOperator.EMPTY,
        CriterionOperator.FILLED,
    )
    NUMBER = (
        CriterionOperator.AT_LEAST,
        CriterionOperator.AT_MOST,
        CriterionOperator.IS,
        CriterionOperator.EMPTY,
        CriterionOperator.FILLED,
    )
    DAY = (
        CriterionOperator.FROM,
        CriterionOperator.UNTIL,
        CriterionOperator.LAST_DAYS,
        CriterionOperator.EMPTY_OR_OLDER,
        CriterionOperator.IS,
        CriterionOperator.EMPTY,
        CriterionOperator.FILLED,
    )
    WORD = (CriterionOperator.IS, CriterionOperator.IS_NOT, CriterionOperator.EMPTY, CriterionOperator.FILLED)
    WORDS = (CriterionOperator.CONTAINS, CriterionOperator.LACKS)  # matched like the member list's search box


_CUSTOM_FIELD_TYPES = {
    ExtraKind.NUMBER: FilterFieldType.NUMBER,
    ExtraKind.DATE: FilterFieldType.DAY,
    ExtraKind.YES_NO: FilterFieldType.WORD,
    ExtraKind.CHOICE: FilterFieldType.WORD,
}


@dataclass(frozen=True, slots=True)
class MemberFilterField:
    """Describe a filterable field. ``get_value`` returns a row's value, or a tuple if there are several."""

    key: str
    title: str
    field_type: FilterFieldType
    get_value: Callable[[MemberRow], Any]


def get_member_group(row: MemberRow) -> str:
    """Return the key of the filter chip (former, up to date, late, candidates) that a row is in, or ""."""
    if row.has_left:
        return FORMER
    if row.is_up_to_date:
        return UP_TO_DATE
    if row.status is MemberStatus.LATE:
        return LATE
    return CANDIDATES if row.status is MemberStatus.CANDIDATE else ""


def list_member_groups(row: MemberRow) -> tuple[str, ...]:
    """Return the keys of all filter chips that a row is in: ``get_member_group``, and the two that overlap it."""
    groups = (get_member_group(row), UNPAID if row.is_unpaid else "", NOT_RENEWED if row.is_to_renew else "")
    return tuple(filter(None, groups))


def find_missing_member_fields(row: MemberRow) -> tuple[str, ...]:
    """Return the keys of the details missing from a member's record, such as "email"."""
    lacks = {
        "email": not row.email,
        "address": not (row.postcode and row.city),
        "address_and_email": row.is_unreachable,
        "phone": not row.phone_or_mobile,
        "representative": not row.representative,
        "founded_on": row.is_undated,
        PAPERS: bool(row.missing_papers),
    }
    return tuple(name for name, is_lacking in lacks.items() if is_lacking)


def load_date_fields(app: Application) -> tuple[MemberDateField, ...]:
    """Load the date fields of other features.

    Those of a feature that is off are kept if a saved list uses them, so that the list keeps its members.
    """
    offered = MEMBER_DATE_FILTERS.enabled(app.enabled_features)
    used_keys = {criterion.field for saved_list in app.members.saved_lists() for criterion in saved_list.criteria}

    date_fields: list[MemberDateField] = []
    for source in MEMBER_DATE_FILTERS.all():
        if source in offered:
            date_fields += source.load(app)
        elif any(key.startswith(source.key_prefix) for key in used_keys):
            date_fields += [date_field for date_field in source.load(app) if date_field.key in used_keys]
    return tuple(date_fields)


def build_filter_fields(
    extra_fields: Sequence[ExtraField],
    date_fields: Sequence[MemberDateField] = (),
    member_kind: MemberKind = MemberKind.BOTH,
) -> dict[str, MemberFilterField]:
    """Return all filterable member fields by key, the most used first and custom fields last."""
    fields = _list_main_fields(member_kind)
    main_keys = {filter_field.key for filter_field in fields}
    fields += _iter_record_fields(main_keys)

    fields += [
        MemberFilterField(date_field.key, date_field.title, FilterFieldType.DAY, partial(_get_date, date_field))
        for date_field in date_fields
    ]
    fields += [_build_custom_filter_field(field) for field in extra_fields]

    hidden_keys = () if member_kind.has_organisations else (*OrganisationField, "name", "called")
    return {filter_field.key: filter_field for filter_field in fields if filter_field.key not in hidden_keys}


def _list_main_fields(member_kind: MemberKind) -> list[MemberFilterField]:
    get = operator.attrgetter
    return [
        MemberFilterField(GROUP, _("Situation"), FilterFieldType.WORD, list_member_groups),
        MemberFilterField("departement", _("Département"), FilterFieldType.WORD, get("departement")),
        MemberFilterField("status", _("Status"), FilterFieldType.WORD, get("status")),
        MemberFilterField("category", get_category_title(member_kind), FilterFieldType.WORD, get("category_id")),
        MemberFilterField(ACTIVITY, _("Activity"), FilterFieldType.WORD, lambda row: tuple(map(str, row.activities))),
        MemberFilterField(
            ACTIVITY_OR_RENEWAL, _("Activity, with those to renew"), FilterFieldType.WORD, _list_expected_activities
        ),
        MemberFilterField("college", _("College"), FilterFieldType.WORD, get("college_id")),
        MemberFilterField("domain", _("Domain"), FilterFieldType.WORD, get("domains")),
        MemberFilterField("headcount", _("Headcount"), FilterFieldType.NUMBER, get("headcount")),
        MemberFilterField("balance", _("Balance"), FilterFieldType.NUMBER, get("balance")),
        MemberFilterField("called", _("Dues requested from members"), FilterFieldType.NUMBER, get("called")),
        MemberFilterField("paid", _("Dues paid"), FilterFieldType.NUMBER, get("paid")),
        MemberFilterField("kind", _("Kind"), FilterFieldType.WORD, get("kind")),
        MemberFilterField("channel", _("Contact method"), FilterFieldType.WORD, get("channel")),
        MemberFilterField(IMAGE_RIGHTS, _("Image rights"), FilterFieldType.WORD, get("accepts_image")),
        MemberFilterField(MISSING, _("To complete"), FilterFieldType.WORD, find_missing_member_fields),
        MemberFilterField("representative", _("Representative"), FilterFieldType.TEXT, get("representative")),
        MemberFilterField(SEARCH, _("Any field"), FilterFieldType.WORDS, get("search_key")),
    ]


def _iter_record_fields(skipped_keys: set[str]) -> Iterator[MemberFilterField]:
    """Yield a filter field for each importable text or date that a row holds, with the import's title."""
    getters: dict[str, Callable[[MemberRow], Any]] = {
        name: operator.attrgetter(name) for name in MemberRow.__dataclass_fields__ if name in BY_KEY
    }
    getters |= {name: partial(_get_other_value, index) for index, name in enumerate(OTHER_FIELDS)}

    for key, get_value in getters.items():
        # ``OTHER_FIELDS`` are not attributes of the row, so they have no annotation.
        annotation = MemberRow.__annotations__.get(key, "str")
        if key not in skipped_keys and annotation in _SIMPLE_TYPES:
            field_type = FilterFieldType.DAY if BY_KEY[key].tense else FilterFieldType.TEXT
            yield MemberFilterField(key, BY_KEY[key].label, field_type, get_value)


def _build_custom_filter_field(field: ExtraField) -> MemberFilterField:
    get_value = partial(_get_season_answer if field.has_season_answers else _get_custom_value, field.name)
    field_type = _CUSTOM_FIELD_TYPES.get(field.kind, FilterFieldType.TEXT)
    return MemberFilterField(f"{_CUSTOM_FIELD_PREFIX}{field.name}", field.title, field_type, get_value)


def get_filter_field(key: str, fields: Mapping[str, MemberFilterField]) -> MemberFilterField:
    """Return the filter field for a key.

    For a deleted custom field, return a text field that reads the values left in the records.
    """
    name = key.removeprefix(_CUSTOM_FIELD_PREFIX)
    return fields.get(key) or MemberFilterField(key, name, FilterFieldType.TEXT, partial(_get_custom_value, name))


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


def _normalize_for_match(text: str) -> str:
    """Normalize text as names are, after putting a French phone number in national format."""
    return name_key(f"0{text[3:]}" if text.startswith("+33") else text)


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


def _list_expected_activities(row: MemberRow) -> tuple[str, ...]:
    return tuple(map(str, row.renewal_activities if row.is_to_renew else row.activities))


def _get_other_value(index: int, row: MemberRow) -> Any:
    return row.others[index]


def _get_date(date_field: MemberDateField, row: MemberRow) -> date | None:
    return date_field.dates.get(row.id)


def _get_custom_value(name: str, row: MemberRow) -> Any:
    return row.extra.get(name)


def _get_season_answer(name: str, row: MemberRow) -> bool | None:
    """Return whether a yes/no paper is valid, or None if it is empty, so that a saved list serves every season."""
    if name not in row.extra:
        return None
    return bool(row.extra[name]) and all(paper.name != name for paper in row.missing_papers)
