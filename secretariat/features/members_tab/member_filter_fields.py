"""Declare the fields by which members can be filtered, and read their values from a row."""

from __future__ import annotations

import enum
import operator
from collections.abc import Callable, Iterator, Mapping, Sequence
from datetime import date
from functools import partial
from typing import Any

from secretariat.application import Application
from secretariat.core.i18n import _
from secretariat.core.member_kind import MemberKind
from secretariat.core.structs import Struct
from secretariat.features.members.fields.importable_fields import BY_KEY
from secretariat.features.members.rules.extra_fields import ExtraField, ExtraKind
from secretariat.features.members.rules.field_definitions import OrganisationField
from secretariat.features.members.rules.filter_criteria import CriterionOperator
from secretariat.features.members.rules.members import get_category_title
from secretariat.features.members_tab.member_display_status import MemberStatus
from secretariat.features.members_tab.rows import OTHER_FIELDS, MemberRow
from secretariat.hookspecs.members_tab import MEMBER_DATE_FILTERS, MemberDateField

# The keys of the filter chips, which are also the values of the field ``GROUP``.
ALL = "all"
UP_TO_DATE = "up_to_date"
LATE = "late"
CANDIDATES = "candidates"
FORMER = "former"
UNPAID = "unpaid"
NOT_RENEWED = "not_renewed"


# The keys of the fields that other modules name.
GROUP = "group"
SEARCH = "search"
ACTIVITY = "activity"
ACTIVITY_OR_RENEWAL = "activity_or_renewal"
MISSING = "missing"
IMAGE_RIGHTS = "image_rights"


# A value of the field ``MISSING``.
PAPERS = "papers"
_CUSTOM_FIELD_PREFIX = "extra."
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


class MemberFilterField(Struct, frozen=True):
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
        MemberFilterField(ACTIVITY, _("Activity"), FilterFieldType.WORD, _list_taken_activities),
        MemberFilterField(
            ACTIVITY_OR_RENEWAL, _("Activity, with those to renew"), FilterFieldType.WORD, _list_expected_activities
        ),
        MemberFilterField("college", _("College"), FilterFieldType.WORD, get("college_id")),
        MemberFilterField("domain", _("Domain"), FilterFieldType.WORD, get("domains")),
        MemberFilterField("headcount", _("Headcount"), FilterFieldType.NUMBER, get("headcount")),
        MemberFilterField("turnover", _("Turnover"), FilterFieldType.NUMBER, get("turnover")),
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
    getters |= {name: partial(MemberRow.get_field, name=name) for name in OTHER_FIELDS}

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


def _list_taken_activities(row: MemberRow) -> tuple[str, ...]:
    # Filters offer only classes, but a saved list may name an activity that has since been marked as a supplement.
    return tuple(map(str, (*row.activities, *row.supplement_ids, *row.stopped_class_ids))) if row.is_enrolled else ()


def _list_expected_activities(row: MemberRow) -> tuple[str, ...]:
    if row.is_to_renew:
        return tuple(map(str, (*row.renewal_activities, *row.supplement_ids)))
    return _list_taken_activities(row)


def _get_date(date_field: MemberDateField, row: MemberRow) -> date | bool | None:
    """Return a member's date, True if it is not known, or None if the member has none."""
    if row.id not in date_field.dates:
        return None
    return date_field.dates[row.id] or True


def _get_custom_value(name: str, row: MemberRow) -> Any:
    return row.extra.get(name)


def _get_season_answer(name: str, row: MemberRow) -> bool | None:
    """Return whether a yes/no paper is valid, or None if it is empty, so that a saved list serves every season."""
    if name not in row.extra:
        return None
    return bool(row.extra[name]) and all(paper.name != name for paper in row.missing_papers)
