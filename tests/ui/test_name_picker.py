"""Every name field is the same picker, and its keys mean the same everywhere."""

from __future__ import annotations

import re

import pytest
from PySide6.QtWidgets import QLineEdit
from pytestqt.qtbot import QtBot

from secretariat.core.name_matching import NameChoice
from secretariat.startup.ui.main_window import MainWindow
from secretariat.ui.theme import Theme
from secretariat.ui.widgets.name_picker import NamePicker, Outsiders
from secretariat.ui.widgets.tags_edit import NamesEdit
from secretariat.ui.widgets.validated_form_grid import FormWidget
from tests.helpers.ui.every_form import ALL_OPENERS
from tests.helpers.ui.forms import close_dialogs, find_open_form
from tests.helpers.ui.simulated_user import SimulatedUser
from tests.helpers.ui.windows import settle, show_first_page

PEOPLE = (
    NameChoice(1, "Alice Urvoy", details="judo"),
    NameChoice(2, "Alice Leclerc", details="al@orangefr"),
    NameChoice(3, "Jean Martinez", number="0007"),
    NameChoice(4, "Jean Martinez", number="0008"),
)
NAME_KEYS = re.compile(
    r"person(_\d+)?|(party|carrier|parent|housemate)_id|guardian|responsible|assignee|who|made_by|funder"
)


@pytest.fixture
def form(qtbot: QtBot, app_theme: Theme) -> FormWidget:
    form = FormWidget()
    qtbot.addWidget(form)
    for outsiders in Outsiders:
        form.add(outsiders.name, "Personne", NamePicker(PEOPLE, outsiders))
    form.add("several", "Personnes", NamesEdit(NamePicker(PEOPLE, Outsiders.ADDED), name="Personnes"))
    form.add("note", "Note", QLineEdit())
    with qtbot.waitActive(form):
        form.show()
        form.activateWindow()
    return form


@pytest.mark.parametrize(
    ("key", "text", "keys", "expected"),
    [
        *((outsiders.name, "alice urv", "Return", 1) for outsiders in Outsiders),
        ("REFUSED", "alice judo", "Return", 1),
        ("REFUSED", "8", "Tab", 4),
        ("REFUSED", "alice", "Return", None),
        ("REFUSED", "jean martinez", "Return Down Return", 4),
        ("REFUSED", "alice urvoi", "Return", None),
        ("ADDED", "Zoé Roux", "Return", None),
        ("ADDED", "Zoé Roux", "Return Return", "Zoé Roux"),
        ("AS_TYPED", "Leclerc", "Tab", "Leclerc"),
        ("AS_TYPED", "Orange", "Return", "Orange"),
        ("several", "alice urv", "Return", ("Alice Urvoy",)),
        ("several", "Zoé Roux", "Return", ()),
        ("several", "Zoé Roux", "Down Return", ("Zoé Roux",)),
    ],
)
def test_enter_takes_the_single_match_and_anybody_else_is_chosen_in_the_list(
    form: FormWidget, hands: SimulatedUser, key: str, text: str, keys: str, expected: object
) -> None:
    form.focus(key)
    hands.type(text)
    hands.press(*keys.split())
    assert form.value(key) == expected
    assert form.validate(key) == bool(expected)


def test_new_choices_open_no_list_under_a_field_emptied_for_the_next_name(
    form: FormWidget, hands: SimulatedUser
) -> None:
    picker = form.fields["REFUSED"].control
    assert isinstance(picker, NamePicker)
    form.focus("REFUSED")
    hands.type("alice urv")
    hands.press("Return")
    form.focus("REFUSED")
    picker.clear()
    picker.set_choices(PEOPLE)
    assert not picker.is_list_open


def test_enter_goes_to_the_next_field_once_somebody_is_chosen(form: FormWidget, hands: SimulatedUser) -> None:
    form.focus("REFUSED")
    for text in ("alice urv", "alice lec"):
        hands.type(text)
        hands.press("Return")
    assert (form.value("REFUSED"), form.value("ADDED")) == (1, 2)


def test_a_draft_keeps_an_outsider_whose_name_begins_a_members(form: FormWidget, hands: SimulatedUser) -> None:
    form.focus("ADDED")
    hands.type("Alice Lecler")
    hands.press("Down", "Down", "Return")
    draft = form.build_draft()
    form.set_values({"ADDED": None})
    form.restore_draft(draft)
    assert form.value("ADDED") == "Alice Lecler"


def check_keys(picker: NamePicker[object], hands: SimulatedUser) -> None:
    """Type somebody whom only this picker knows, then a stranger."""
    person = next(iter(picker.choices.values()))
    picker.set_choices([NameChoice(person.value, "Zoé Wyx")])
    picker.window().activateWindow()
    picker.setFocus()
    hands.wait()
    picker.clear()
    picker.insert("wy zo")
    hands.press("Return")
    assert (picker.text(), picker.value(), picker.isVisible()) == ("Zoé Wyx", person.value, True)
    if picker.outsiders is not Outsiders.AS_TYPED:
        picker.setFocus()
        picker.clear()
        picker.insert("Inès Experte")
        hands.press("Return")
        assert not picker.value()
    picker.clear()


@pytest.mark.leaves_home
@pytest.mark.parametrize("tab", ALL_OPENERS)
def test_every_name_field_of_every_form_is_the_picker(opened: MainWindow, hands: SimulatedUser, tab: str) -> None:
    for form_source, opener in ALL_OPENERS[tab]:
        show_first_page(opened, tab.partition(",")[0])
        settle(opened)
        opener(opened)
        settle(opened)
        hands.wait()
        for key, field in find_open_form(opened).fields.items():
            control = field.control
            if NAME_KEYS.fullmatch(key) and isinstance(control, QLineEdit):
                assert isinstance(control, NamePicker), f"{form_source}: {key}"
            if isinstance(control, NamePicker) and control.isVisible() and control.isEnabled() and control.choices:
                typed = control.get_raw_input()
                check_keys(control, hands)
                control.set_raw_input(typed)
        close_dialogs(opened)
