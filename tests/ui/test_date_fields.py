"""Every day that the program reads knows whether it speaks of the past or of what is to come: each place is walked.

The places are found in the source, so that a new field is looked at without being listed here (EVENTS-05, DUES-18).
"""

from __future__ import annotations

import ast
import re
from collections.abc import Iterator
from datetime import date, datetime, timedelta
from pathlib import Path
from zoneinfo import ZoneInfo

import pytest
from PySide6.QtWidgets import QLineEdit
from pytestqt.qtbot import QtBot

import secretariat
from secretariat.base.clock import FixedClock
from secretariat.base.dates import Tense
from secretariat.members.transfer.fields import FIELDS
from secretariat.ui.main_window import MainWindow
from secretariat.ui.widgets.dates import DateEdit
from secretariat.ui.widgets.form import Form
from tests.ui.rare_ways import RARE
from tests.ui.test_every_form import ALL_WAYS
from tests.ui.test_forms_in_hand import open_form, put_away

pytestmark = pytest.mark.leaves_home
_SOURCES = Path(secretariat.__file__).parent
DECEMBER = date(2026, 12, 18)
DATES = {field.key.rpartition(".")[2]: field.tense for field in FIELDS if field.tense is not None}
# What people mean by the day of a field, whatever the program made of it.
MEANING = {
    **dict.fromkeys(
        ("extra.charter_signed_on", "headcount_on", "counted_on", "paid_on", "refunded_on", "given_on", "on"),
        Tense.PAST,
    ),
    **dict.fromkeys(("received_on", "answered_on"), Tense.PAST),
    **dict.fromkeys(("dated_on", "signed_on", "made_on", "heard_on", "published_on"), Tense.PAST),
    **dict.fromkeys(("embargo_on",), Tense.COMING),
    "noted_on": Tense.PAST,
    "aid_on": Tense.PAST,
    "voted_on": Tense.PAST,
    "closes_on": Tense.COMING,
    "done_on": Tense.PAST,
    "died_on": Tense.PAST,
    "withdrawn_on": Tense.PAST,
    **dict.fromkeys(("born_on", "founded_on", "admitted_on"), Tense.ORIGIN),
    **dict.fromkeys(
        (
            "held_on",
            "ends_on",
            "due_on",
            "answer_by",
            "promised_on",
            "planned_end_on",
            "proxies_due_on",
            "roll_on",
            "candidacies_due_on",
            "debited_on",
        ),
        Tense.COMING,
    ),
    **dict.fromkeys(("since", "starts_on", "ended_on", "released_on", "called_on"), Tense.EITHER),
    **dict.fromkeys(("joined_on", "effective_on"), Tense.ENTRY),
    "dues/side.py:cancel_payment_form ended_on": Tense.PAST,
}


def _calls(name: str, within: str = "*.py") -> Iterator[tuple[str, ast.Call, Tense | None]]:
    """Each call of a reader of days: its place, and the tense that it names."""
    for file in sorted(_SOURCES.rglob(within)):
        source = file.read_text(encoding="utf-8")
        for node in ast.walk(ast.parse(source if name in source else "")):
            if isinstance(node, ast.Call) and ast.unparse(node.func).rpartition(".")[2] == name:
                tenses = [
                    Tense[part.attr]
                    for part in node.args
                    if isinstance(part, ast.Attribute) and isinstance(part.value, ast.Name) and part.value.id == "Tense"
                ]
                yield f"{file.relative_to(_SOURCES).as_posix()}:{node.lineno}", node, next(iter(tenses), None)


def _fields(maker: str = "DateEdit", within: str = "*.py") -> Iterator[tuple[str, Tense | None]]:
    """Each date field; one whose tense is handed to a function is found where that is called.

    A field kept beside the columns names its tense where it is declared; it is looked at in its form, below.
    """
    for place, node, tense in _calls(maker, within):
        file, given = place.partition(":")[0], [ast.unparse(each) for each in node.args]
        if "tense" in given:
            before = (_SOURCES / file).read_text(encoding="utf-8").splitlines()[: node.lineno]
            yield from list(_fields(re.findall(r"def (\w+)", "\n".join(before))[-1], file)) or [(place, None)]
        elif "field.tense" not in given:
            yield place, tense


@pytest.mark.parametrize(("place", "tense"), list(_fields()))
def test_every_field_given_the_fifteenth_of_january_in_december_means_the_near_one(
    qtbot: QtBot, place: str, tense: Tense | None
) -> None:
    """EVENTS-05, DUES-18"""
    assert tense is not None, "name the tense where the field is made"
    field = DateEdit(tense, today=lambda: DECEMBER)
    qtbot.addWidget(field)
    qtbot.keyClicks(field, "15/01")
    assert field.value() == date(2026 if tense.is_past else 2027, 1, 15)


@pytest.mark.parametrize("tab", ALL_WAYS)
def test_every_form_reads_the_day_by_what_its_field_means(opened: MainWindow, tab: str) -> None:
    """EVENTS-05, DUES-18: each date field of each form, on 18 December by the program's own clock."""
    app = opened.context.app
    assert app is not None
    this_year = app.today.year if tab in RARE else DECEMBER.year  # those record money: not in a year that is locked
    app.store.clock = FixedClock(datetime(this_year, 12, 18, 10, tzinfo=ZoneInfo("Europe/Paris")))
    for made_in, open_it in ALL_WAYS[tab]:
        form = open_form(opened, tab, open_it)
        for key, field in form.fields.items():
            for edit in (field.control, *field.control.findChildren(QLineEdit)):
                if not isinstance(edit, DateEdit):
                    continue
                assert key in MEANING, f"{made_in}: say below what « {field.title.text()} » ({key}) speaks of"
                meaning = MEANING.get(f"{made_in} {key}", MEANING[key])
                edit.setText("15/01")
                year = this_year if meaning.is_past else this_year + 1
                assert edit.value() == date(year, 1, 15), f"{made_in} {key}"
                edit.setText("15/01/1926")
                may_be_old = meaning in (Tense.ORIGIN, Tense.ENTRY)
                assert (edit.value() is not None) == may_be_old, f"{made_in} {key}: a century too early"
                edit.setText("15/01/2062")
                assert edit.value() is None, f"{made_in} {key}: nobody knows that yet"
        put_away(opened)


def test_no_day_is_read_without_its_tense() -> None:
    silent = [
        place
        for place, node, tense in _calls("parse_date")
        if tense is None and not any("tense" in ast.unparse(each) for each in node.args)
    ]
    assert not silent


def test_a_form_and_an_import_read_the_same_day_alike() -> None:
    """K15: « Né(e) le » of a member, of a contact and of a column."""
    unlike = [
        f"{place} {node.args[0].value}"
        for place, node, _tense in _calls("add")
        if node.args
        and isinstance(node.args[0], ast.Constant)
        and str(node.args[0].value) in DATES
        and ast.unparse(node.args[2]).startswith("DateEdit(")
        and not ast.unparse(node.args[2]).startswith(f"DateEdit({DATES[str(node.args[0].value)]}")
    ]
    assert not unlike


def test_every_column_of_an_import_that_holds_a_day_has_its_tense() -> None:
    days = {field.key.rpartition(".")[2] for field in FIELDS if field.key.endswith(("_on", "since"))}
    assert days
    assert days <= DATES.keys()


def test_a_member_of_more_than_ninety_years_is_asked_about(qtbot: QtBot) -> None:
    form = Form()
    qtbot.addWidget(form)
    form.add("joined_on", "Adhérent depuis", DateEdit(Tense.ENTRY, today=lambda: DECEMBER))
    form.set_values({"joined_on": date(1926, 5, 12)})
    assert form.validate_all()
    assert "90 ans" in form.fields["joined_on"].message


def test_a_slip_of_some_days_is_questioned_and_not_taken_for_another_year(qtbot: QtBot) -> None:
    """« 20/12 » typed on the 18th for a payment is no payment of last year."""
    soon = DECEMBER + timedelta(days=2)
    field = DateEdit(Tense.PAST, today=lambda: DECEMBER)
    qtbot.addWidget(field)
    qtbot.keyClicks(field, f"{soon.day}/{soon.month}")
    assert field.value() is None
    with pytest.raises(Exception, match="20/12/2026"):
        field.checked_value()
