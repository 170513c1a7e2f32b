"""Check the name, date and text fields of every form. Opening a form takes longer than all of its checks."""

from __future__ import annotations

import re
from datetime import date, datetime
from zoneinfo import ZoneInfo

import pytest
from PySide6.QtWidgets import QLineEdit

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.date_parsing import DateTense
from secretariat.core.name_matching import NameChoice
from secretariat.features.accounts_tab.ui.receivable_form import ReceivableForm
from secretariat.features.committees.ui.shared.board_table import BoardTable
from secretariat.features.dues.ui.payment_side_forms import build_bounce_form, build_cancel_payment_form
from secretariat.shell.ui.main_window import MainWindow
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.name_picker import FullNamePicker, NamePicker, Outsiders, StackedNamePicker
from secretariat.ui.widgets.validated_form_grid import FormWidget
from tests.helpers.ui.every_form import ALL_OPENERS, OPENERS
from tests.helpers.ui.form_navigation import open_form
from tests.helpers.ui.forms import FormBuilder, close_dialogs
from tests.helpers.ui.simulated_user import SimulatedUser

pytestmark = [pytest.mark.usefixtures("no_stray_windows"), pytest.mark.leaves_home]
NAME_KEYS = re.compile(
    r"person(_\d+)?|(party|carrier|parent|housemate)_id|guardian|responsible|assignee|who|made_by|funder"
)
# The tense that users expect of each date field, stated independently of the program.
EXPECTED_TENSES = {
    **dict.fromkeys(
        ("headcount_on", "turnover_on", "counted_on", "paid_on", "refunded_on", "changed_on", "given_on", "on"),
        DateTense.PAST,
    ),
    **dict.fromkeys(("received_on", "answered_on", "granted_on", "sent_on"), DateTense.PAST),
    **dict.fromkeys(("dated_on", "signed_on", "made_on", "heard_on", "published_on"), DateTense.PAST),
    **dict.fromkeys(("repeat_until", "day"), DateTense.COMING),
    "noted_on": DateTense.PAST,
    "opened_on": DateTense.PAST,
    (ReceivableForm, "called_on"): DateTense.PAST,
    "registered_on": DateTense.PAST,
    "aid_on": DateTense.PAST,
    "voted_on": DateTense.PAST,
    "deposit_from": DateTense.COMING,
    "closes_on": DateTense.COMING,
    **dict.fromkeys(("done_on", "decided_on", "reported_on", "given_up_on"), DateTense.PAST),
    **dict.fromkeys(("report_due_on", "task_due_on"), DateTense.COMING),
    "died_on": DateTense.PAST,
    "left_on": DateTense.EITHER,  # a departure may be planned
    "withdrawn_on": DateTense.PAST,
    **dict.fromkeys(("born_on", "founded_on", "admitted_on"), DateTense.ORIGIN),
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
        DateTense.COMING,
    ),
    **dict.fromkeys(("since", "starts_on", "ended_on", "released_on", "called_on"), DateTense.EITHER),
    **dict.fromkeys(("joined_on", "effective_on"), DateTense.ENTRY),
    (build_cancel_payment_form, "ended_on"): DateTense.PAST,
    (build_bounce_form, "ended_on"): DateTense.PAST,
    "deposited_on": DateTense.PAST,
    (BoardTable, "changed_on"): DateTense.EITHER,  # a change may be planned
}


def check_keys(picker: NamePicker[object], user: SimulatedUser) -> None:
    """Type somebody whom only this picker knows, then a stranger."""
    person = next(iter(picker.choices.values()))
    picker.set_choices([NameChoice(person.value, "Zoé Wyx")])
    picker.window().activateWindow()
    picker.setFocus()
    user.wait()

    picker.clear()
    picker.insert("wy zo")
    user.press("Return")
    assert (picker.text(), picker.value()) == ("Zoé Wyx", person.value)
    assert picker.isVisible()

    if picker.outsiders is not Outsiders.AS_TYPED:
        picker.setFocus()
        picker.clear()
        picker.insert("Inès Experte")
        user.press("Return")
        if isinstance(picker, FullNamePicker | StackedNamePicker):
            assert picker.value() == "Inès Experte"
        else:
            assert not picker.value()
    picker.clear()


def check_name_fields(form: FormWidget, form_source: FormBuilder, user: SimulatedUser) -> None:
    """Check that every name field is the picker, with its usual keys."""
    for key, field in list(form.fields.items()):  # typing a name in a table adds a row
        control = field.control
        if NAME_KEYS.fullmatch(key) and isinstance(control, QLineEdit):
            assert isinstance(control, NamePicker), f"{form_source}: {key}"
        if isinstance(control, NamePicker) and control.isVisible() and control.isEnabled() and control.choices:
            typed = control.get_raw_input()
            check_keys(control, user)
            control.set_raw_input(typed)


def check_scanned_card(form: FormWidget, form_source: FormBuilder, user: SimulatedUser, app: Application) -> None:
    """Check that a scanned card leaves no text, and that the scanner's Entrée neither sends nor moves the cursor."""
    form.window().activateWindow()
    field = next((widget for widget in form.findChildren(QLineEdit) if widget.isVisible() and widget.isEnabled()), None)
    if field is not None:
        field.setFocus()
        field.selectAll()
        text = field.text()
        history = app.history(limit=1)

        user.type("ASSO1|M")
        user.press("Return")

        assert field.text() == text, form_source
        assert field.hasFocus(), form_source
        assert app.history(limit=1) == history, form_source


def check_date_fields(form: FormWidget, form_source: FormBuilder, this_year: int) -> None:
    """Check that each date field reads a day according to its expected tense, in December of ``this_year``."""
    for row_key, field in form.fields.items():
        key = re.sub(r"_(of_)?\d+$", "", row_key)  # a table has the same fields for each person
        for edit in (field.control, *field.control.findChildren(QLineEdit)):
            if not isinstance(edit, DateEdit):
                continue
            assert key in EXPECTED_TENSES, f"{form_source}: add « {field.title.text()} » ({key}) to EXPECTED_TENSES"
            tense = EXPECTED_TENSES.get((form_source, key), EXPECTED_TENSES[key])

            edit.setText("15/01")
            year = this_year if tense.is_past else this_year + 1
            assert edit.value() == date(edit.near.year if edit.near else year, 1, 15), f"{form_source} {key}"

            edit.setText("15/01/1926")
            may_be_old = tense in (DateTense.ORIGIN, DateTense.ENTRY)
            assert (edit.value() is not None) == may_be_old, f"{form_source} {key}: a century too early"

            edit.setText("15/01/2062")
            assert edit.value() is None, f"{form_source} {key}: nobody knows that yet"


@pytest.mark.parametrize("tab", ALL_OPENERS)
def test_every_form_handles_scanned_cards_names_and_dates_in_the_same_way(
    demo_window: MainWindow, user: SimulatedUser, tab: str
) -> None:
    app = demo_window.context.opened
    this_year = app.today.year
    app.store.clock = FixedClock(datetime(this_year, 12, 18, 10, tzinfo=ZoneInfo("Europe/Paris")))
    for form_source, opener in ALL_OPENERS[tab]:
        form = open_form(demo_window, tab, opener)
        user.wait()
        if tab in OPENERS:
            check_scanned_card(form, form_source, user, app)
        check_name_fields(form, form_source, user)
        check_date_fields(form, form_source, this_year)  # last, as it leaves invalid dates
        close_dialogs(demo_window)
