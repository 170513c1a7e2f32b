"""The keys of a sitting: what each does where, and the strip that says so."""

from __future__ import annotations

from typing import TYPE_CHECKING

from PySide6.QtCore import QCoreApplication, Qt
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QLineEdit, QPlainTextEdit

from secretariat.base.i18n import pgettext
from secretariat.meetings.voting.rules.words import Way
from secretariat.ui.sitting.agenda import Point
from secretariat.ui.sitting.boxes import keys_of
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
    way, number = ("M", pgettext("key", "way of voting")), ("0 – 9", pgettext("key", "number"))
    rest = pgettext("key", "rest")
    if point.is_done or point.is_talk:
        return ((enter, pgettext("key", "next")), *common)
    if point.resolution is None:
        if point.election is not None and point.election.way is Way.EACH and point.is_running:
            return (("Tab", pgettext("key", "next box")), number, ("R", rest), *common)
        return ((enter, pgettext("key", "next")), *(() if point.is_running else (way,)), *common)
    stage = point.resolution.stage
    letters = f"{stage.letters[:1]} – {stage.letters[-1:]}" if stage.number == 1 else " ".join(stage.letters)
    counts: tuple[tuple[str, str], ...] = (
        ("P", pgettext("key", "for")),
        ("C", pgettext("key", "against")),
        ("A", pgettext("key", "abstention")),
    )
    if stage.way is Way.VERSIONS:
        counts = ((letters, pgettext("key", "version")), ("S", pgettext("key", "abstention")))
    elif stage.way is Way.MENTIONS:
        counts = ((letters, pgettext("key", "proposal")), ("Tab", pgettext("key", "next mention")))
    before = (way,) if point.whole is not None else (way, ("T", pgettext("key", "amend")))
    return (*(() if point.is_running else before), *counts, number, ("R", rest), *common)


def answer_key(page: SittingPage, event: QKeyEvent) -> bool:
    """Do what a key asks for; false when it means nothing here. Letters act outside text fields only."""
    key = event.key()
    if event.text() and page.typed_ahead.keeps(event):
        return True
    is_letter = event.text().isalpha() and not typed_digit(event)
    if not is_letter and key not in _SHIFTS and page.spelling.end():
        return QCoreApplication.sendEvent(page.focusWidget() or page, event)  # to what the letter before has opened
    if key == Qt.Key.Key_F3:
        page.show_door().begin_departure()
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
    is_text = isinstance(focus, (QLineEdit, QPlainTextEdit))
    if is_letter and page.centre.is_on(page.election) and (isinstance(focus, CountField) or not is_text):
        _type_in_election(page, event.text(), Qt.Key(key))
        return True
    if is_text and not isinstance(focus, PlaceCell):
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


def _type_in_election(page: SittingPage, letter: str, key: Qt.Key) -> None:
    """Over an election: M, I, R, or one more letter of somebody who arrives."""
    election, spelling = page.election, page.spelling
    buttons = {Qt.Key.Key_M: election.way, Qt.Key.Key_I: election.bring}
    aside = buttons[key] if key in buttons and buttons[key].isEnabled() and not buttons[key].isHidden() else None
    is_key = aside is not None or (key == Qt.Key.Key_R and election.takes_rest)
    if spelling.spell(letter, is_key=is_key, is_roll_call=False):
        return
    if aside is not None:
        page.setFocus()  # a digit that follows is none of a count
        spelling.put_off(letter, page.ways.offer if aside is election.way else page.actions_of.take_online)
    else:
        spelling.note(letter, election.take_rest())


def _type_letter(page: SittingPage, letter: str, key: Qt.Key) -> None:
    """Over a vote: a key of the count, or one more letter of somebody who arrives."""
    vote, spelling = page.vote, page.spelling
    asides = {Qt.Key.Key_D: page.recusal.begin, Qt.Key.Key_S: vote.ask_secret, Qt.Key.Key_X: vote.skip_vote}
    keys = keys_of(vote.entry.sheet.resolution.stage) if vote.entry is not None else {}
    if vote.card.way.isEnabled():
        asides[Qt.Key.Key_M] = page.ways.offer
    if not vote.card.amend.isHidden():
        asides[Qt.Key.Key_T] = page.actions_of.amend
    if vote.card.takes_files:
        asides[Qt.Key.Key_I] = vote.ask_file
    is_roll_call = vote.voters.is_calling
    is_key = key in (*keys, *asides) or (key == Qt.Key.Key_R and not is_roll_call)
    if spelling.spell(letter, is_key=is_key, is_roll_call=is_roll_call):
        return
    if key in asides and key not in keys:

        def ask_aside() -> None:
            page.take_focus()
            asides[key]()

        page.setFocus()  # a digit that follows is none of a count
        spelling.put_off(letter, ask_aside)
    elif key in keys:
        is_recorded = is_roll_call or not vote.is_running
        spelling.note(letter, page.actions_of.way_back() if is_recorded else vote.way_back())
        vote.press(keys[key])
    else:
        spelling.note(letter, vote.way_back())
        vote.take_rest()
