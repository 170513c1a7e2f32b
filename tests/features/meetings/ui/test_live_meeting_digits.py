"""Test typing vote counts on the top row of a French keyboard, without Shift."""

# ruff: noqa: F811  (imported fixtures are also parameters)

from __future__ import annotations

import pytest
from PySide6.QtCore import QEvent, Qt
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QApplication

from secretariat.features.meetings.rules.vote_enums import BallotChoice
from secretariat.ui.widgets.azerty_digit_input import FRENCH_TOP_ROW, VoteCountField, get_key_digit
from tests.helpers.ui.live_meeting import LiveMeetingDriver, driver, notice_texts, open_live_meeting  # noqa: F401  (fixtures)

NONE = Qt.KeyboardModifier.NoModifier
SHIFT = Qt.KeyboardModifier.ShiftModifier
PAD = Qt.KeyboardModifier.KeypadModifier


def build_key_press(text: str, *, scan: int = 0, virtual: int = 0, modifiers: Qt.KeyboardModifier = NONE) -> QKeyEvent:
    return QKeyEvent(QEvent.Type.KeyPress, ord(text.upper()), modifiers, scan, virtual, 0, text)


@pytest.mark.parametrize(("text", "digit"), list(zip(FRENCH_TOP_ROW, "1234567890", strict=True)))
def test_the_top_row_of_a_french_keyboard_types_digits_without_shift(text: str, digit: str) -> None:
    index = FRENCH_TOP_ROW.index(text)
    assert get_key_digit(build_key_press(text, scan=10 + index), "xcb") == digit
    assert get_key_digit(build_key_press(text, virtual=ord(digit), scan=2 + index), "windows") == digit
    assert get_key_digit(build_key_press(text), "offscreen") == ("" if text == "-" else digit)


def test_the_minus_of_the_number_pad_stays_a_minus() -> None:
    assert get_key_digit(build_key_press("-", scan=82, modifiers=PAD), "xcb") == ""
    assert get_key_digit(build_key_press("-", virtual=0x6D, scan=74, modifiers=PAD), "windows") == ""
    assert get_key_digit(build_key_press("-"), "offscreen") == ""


def test_digits_stay_digits_whatever_the_keyboard() -> None:
    assert get_key_digit(build_key_press("6", scan=15), "xcb") == "6"
    assert get_key_digit(build_key_press("6", scan=15, modifiers=SHIFT), "xcb") == "6"
    assert get_key_digit(build_key_press("6", scan=85, modifiers=PAD), "xcb") == "6"
    assert get_key_digit(build_key_press("6", virtual=0x66, modifiers=PAD), "windows") == "6"


def test_other_keys_are_no_digits() -> None:
    assert get_key_digit(build_key_press("'", scan=48), "xcb") == ""  # the apostrophe of an American keyboard
    assert get_key_digit(build_key_press("'", virtual=0xDE, scan=40), "windows") == ""
    assert get_key_digit(build_key_press("!", scan=10, modifiers=SHIFT), "xcb") == ""
    assert get_key_digit(build_key_press("a", virtual=0x41, scan=16), "windows") == ""
    assert get_key_digit(build_key_press("~", virtual=0x32, modifiers=Qt.KeyboardModifier.AltModifier), "windows") == ""


def test_a_vote_is_counted_on_the_top_row(driver: LiveMeetingDriver) -> None:
    open_live_meeting(driver)
    driver.key(Qt.Key.Key_P)
    for text, scan in (("&", 10), ("é", 11)):
        QApplication.sendEvent(driver.focus(), build_key_press(text, scan=scan))
    box = driver.page.vote.boxes[BallotChoice.FOR]
    assert box.value == 12

    # The minus of the number pad takes one vote away.
    QApplication.sendEvent(driver.focus(), build_key_press("-", scan=82, modifiers=PAD))
    assert box.value == 11

    # The minus of the top row is the digit 6.
    driver.page.setFocus()
    QApplication.sendEvent(driver.page, build_key_press("-", scan=15))
    assert box.value == 6


def test_a_field_of_numbers_takes_the_top_row_as_well(qapp: QApplication) -> None:
    field = VoteCountField("Bulletins")
    edited: list[str] = []
    field.textEdited.connect(edited.append)
    for text, scan in (("&", 10), ("-", 15)):
        QApplication.sendEvent(field, build_key_press(text, scan=scan))
    assert field.text() == "16"
    assert edited == ["1", "16"]
