"""The keys of a sitting: what each does where, and the strip that says so."""

from __future__ import annotations

from typing import TYPE_CHECKING

from PySide6.QtCore import QCoreApplication, Qt
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QLineEdit, QPlainTextEdit

from secretariat.base.i18n import pgettext
from secretariat.ui.sitting.agenda import Point
from secretariat.ui.sitting.boxes import KEYS
from secretariat.ui.sitting.digits import CountField, typed_digit
from secretariat.ui.sitting.places import PlaceCell
from secretariat.ui.sitting.state import LiveSitting

if TYPE_CHECKING:
    from secretariat.ui.sitting.page import SittingPage

OWN_KEYS = frozenset({Qt.Key.Key_F3, Qt.Key.Key_F4})
"""Keys that the window would take for its own actions."""

_PLAIN = Qt.KeyboardModifier.ShiftModifier | Qt.KeyboardModifier.KeypadModifier
_SHIFTS = (Qt.Key.Key_Shift, Qt.Key.Key_CapsLock)
_ENTER = (Qt.Key.Key_Return, Qt.Key.Key_Enter)


def strip_keys(live: LiveSitting, point: Point | None) -> tuple[tuple[str, str], ...]:
    """Pairs of a key and what it does now."""
    if live.sheet.closed_at is not None:
        return ()
    enter = pgettext("key", "Enter")
    door = (("F2", pgettext("key", "arrival")), ("F3", pgettext("key", "departure")))
    if not live.is_open:
        return (*door, (enter, pgettext("key", "open")))
    common = (*door, ("Ctrl+N", pgettext("key", "note")), ("Ctrl+Z", pgettext("key", "undo")))
    if point is None:
        return (("F9", pgettext("key", "close")), *common)
    if point.resolution is None:
        return ((enter, pgettext("key", "next")), *common)
    return (
        ("P", pgettext("key", "for")),
        ("C", pgettext("key", "against")),
        ("A", pgettext("key", "abstention")),
        ("0 – 9", pgettext("key", "number")),
        ("R", pgettext("key", "rest")),
        *common,
    )


def answer_key(page: SittingPage, event: QKeyEvent) -> bool:
    """Do what a key asks for; false when it means nothing here. Letters act outside text fields only."""
    key = event.key()
    if page.held_keys is not None and event.text() and key != Qt.Key.Key_Escape:
        page.held_keys.append(event.clone())
        return True
    is_letter = event.text().isalpha() and not typed_digit(event)
    if not is_letter and key not in _SHIFTS and page.spelling.end():
        return QCoreApplication.sendEvent(page.focusWidget() or page, event)  # to what the letter before has opened
    if key == Qt.Key.Key_F3:
        page.presence.door.begin_departure()
        return True
    if key == Qt.Key.Key_F4:
        page.toggle_agenda()
        return True
    if key == Qt.Key.Key_F7:
        page.actions_of.begin_resolution()
        return True
    if key in (Qt.Key.Key_F8, Qt.Key.Key_F9):
        (page.actions_of.pause_or_resume if key == Qt.Key.Key_F8 else page.actions_of.close)()
        return True
    focus = page.focusWidget()
    if page.live is None or event.modifiers() & ~_PLAIN:
        return False
    if isinstance(focus, (QLineEdit, QPlainTextEdit)) and not isinstance(focus, PlaceCell):
        return is_letter and isinstance(focus, CountField) and page.presence.door.begin_with(event.text())
    if key in _ENTER:
        return page.centre.act()
    is_vote = page.centre.is_on(page.vote)
    if is_vote and is_letter:
        _type_letter(page, event.text(), Qt.Key(key))
        return True
    if is_vote and page.vote.is_running and (typed_digit(event) or event.text() in ("+", "-")):
        page.vote.take_focus()
        page.vote.type_key(event)
        return True
    # What is typed or scanned where it means nothing else is who arrives.
    return bool(is_letter or typed_digit(event)) and page.presence.door.begin_with(event.text())


def _type_letter(page: SittingPage, letter: str, key: Qt.Key) -> None:
    """Over a vote: a key of the count, or one more letter of somebody who arrives."""
    vote, spelling = page.vote, page.spelling
    asides = {Qt.Key.Key_D: page.recusal.begin, Qt.Key.Key_S: vote.ask_secret, Qt.Key.Key_X: vote.skip_vote}
    if vote.card.takes_files:
        asides[Qt.Key.Key_I] = vote.ask_file
    is_roll_call = vote.voters.is_calling
    is_key = key in (*KEYS, *asides) or (key == Qt.Key.Key_R and not is_roll_call)
    if spelling.spell(letter, is_key=is_key, is_roll_call=is_roll_call):
        return
    if key in asides:

        def ask_aside() -> None:
            page.take_focus()
            asides[key]()

        page.setFocus()  # a digit that follows is none of a count
        spelling.put_off(letter, ask_aside)
    elif key in KEYS:
        is_recorded = is_roll_call or not vote.is_running
        spelling.note(letter, page.actions_of.way_back() if is_recorded else vote.way_back())
        vote.press(KEYS[key])
    else:
        spelling.note(letter, vote.way_back())
        vote.take_rest()
