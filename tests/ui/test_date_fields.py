"""Test that every date field and date parser states its tense: whether it expects a past or a future day.

The fields are found in the source, so that a new one is tested without being listed here.
"""

from __future__ import annotations

import ast
from collections.abc import Iterable, Iterator
from datetime import date, timedelta

import pytest
from pytestqt.qtbot import QtBot

from secretariat.core.date_parsing import DateTense, parse_date
from secretariat.features.members.fields.importable_fields import FIELDS, MemberImportField
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.validated_form_grid import FormWidget
from tests.helpers.discovery import (
    CallSite,
    attribute_name,
    find_calls,
    list_calls,
    resolve,
)

DECEMBER = date(2026, 12, 18)
TENSES_BY_FIELD = {field.key.rpartition(".")[2]: field.tense for field in FIELDS if field.tense is not None}


def _find_tense(call: CallSite) -> DateTense | None:
    values = (
        resolve(call.module, argument)
        for argument in (*call.node.args, *(keyword.value for keyword in call.node.keywords))
    )
    return next((value for value in values if isinstance(value, DateTense)), None)


def _forwards_tense(call: CallSite) -> bool:
    return any(call.parameter_types.get(ast.unparse(argument)) is DateTense for argument in call.node.args)


def _reads_stored_tense(call: CallSite) -> bool:
    name = attribute_name(lambda: MemberImportField.tense)
    return any(isinstance(node, ast.Attribute) and node.attr.lstrip("_") == name for node in ast.walk(call.node))


def _iter_date_fields(calls: Iterable[CallSite]) -> Iterator[tuple[str, DateTense | None]]:
    """Yield the location and the tense of each date field. A tense passed as a parameter is sought in the callers.

    A field that reads its tense from the declaration of a member's field is skipped.
    """
    for call in calls:
        if call.caller is FormWidget.add_date:  # its tense is required, which tells it from the method of ``Columns``
            yield from ((repr(outer), tense) for outer in find_calls(call.caller) if (tense := _find_tense(outer)))
        elif _forwards_tense(call):
            outer_calls = [outer for outer in list_calls(call.module) if outer.is_call_of(call.caller)]
            yield from list(_iter_date_fields(outer_calls)) or [(repr(call), None)]
        elif not _reads_stored_tense(call):
            yield repr(call), _find_tense(call)


@pytest.mark.parametrize(("location", "tense"), list(_iter_date_fields(find_calls(DateEdit))))
def test_day_without_a_year_is_read_according_to_the_tense_of_the_field(
    qtbot: QtBot, location: str, tense: DateTense | None
) -> None:
    assert tense is not None, "name the tense where the field is made"
    field = DateEdit(tense, today=lambda: DECEMBER)
    qtbot.addWidget(field)
    qtbot.keyClicks(field, "15/01")
    assert field.value() == date(2026 if tense.is_past else 2027, 1, 15)


def test_every_call_of_parse_date_gives_a_tense() -> None:
    for call in find_calls(parse_date):
        assert _find_tense(call) is not None or _forwards_tense(call) or _reads_stored_tense(call), call


def test_form_field_has_the_same_tense_as_the_imported_field_of_that_name() -> None:
    date_fields = []
    for module in {call.module for call in find_calls(DateEdit)}:
        for call in list_calls(module):
            if not (call.is_call_of(FormWidget.add) and call.node.args):
                continue
            key = getattr(call.node.args[0], "value", None)
            if key in TENSES_BY_FIELD:
                date_fields += [(key, inner) for inner in call.list_nested_calls() if inner.is_call_of(DateEdit)]

    assert date_fields
    assert not [(key, call) for key, call in date_fields if _find_tense(call) is not TENSES_BY_FIELD[key]]


def test_every_imported_date_field_has_a_tense() -> None:
    days = {field.key.rpartition(".")[2] for field in FIELDS if field.key.endswith(("_on", "since"))}
    assert days
    assert days <= TENSES_BY_FIELD.keys()


def test_joining_date_more_than_ninety_years_ago_is_accepted_with_a_warning(qtbot: QtBot) -> None:
    form = FormWidget()
    qtbot.addWidget(form)
    form.add("joined_on", "Adhérent depuis", DateEdit(DateTense.ENTRY, today=lambda: DECEMBER))
    form.set_values({"joined_on": date(1926, 5, 12)})
    assert form.validate_all()
    assert "90 ans" in form.fields["joined_on"].message


def test_past_date_field_refuses_a_day_just_ahead_instead_of_reading_it_as_last_year(qtbot: QtBot) -> None:
    soon = DECEMBER + timedelta(days=2)
    field = DateEdit(DateTense.PAST, today=lambda: DECEMBER)
    qtbot.addWidget(field)
    qtbot.keyClicks(field, f"{soon.day}/{soon.month}")
    assert field.value() is None
    with pytest.raises(Exception, match="20/12/2026"):
        field.checked_value()
