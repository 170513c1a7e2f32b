"""Handle the keyboard shortcuts of the live meeting window and list their hints."""

from __future__ import annotations

from typing import TYPE_CHECKING

from PySide6.QtCore import QCoreApplication, Qt
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QLineEdit, QPlainTextEdit

from secretariat.core.i18n import pgettext
from secretariat.features.meetings.ui.live_meeting.agenda_and_notes_pane import AgendaPoint
from secretariat.features.meetings.ui.live_meeting.meeting_state import LiveMeetingState
from secretariat.features.meetings.ui.live_meeting.vote_count_boxes import get_choice_keys
from secretariat.features.meetings.ui.live_meeting.vote_counts_by_college_editor import VoteBreakdownCell
from secretariat.features.meetings.voting.rules.enums import VotingMethod
from secretariat.ui.widgets.azerty_digit_input import VoteCountField, get_key_digit

if TYPE_CHECKING:
    from secretariat.features.meetings.ui.live_meeting.page import LiveMeetingPage

OVERRIDDEN_KEYS = frozenset({Qt.Key.Key_F3, Qt.Key.Key_F4})
"""Keys that the main window would otherwise treat as its own shortcuts."""

_PLAIN = Qt.KeyboardModifier.ShiftModifier | Qt.KeyboardModifier.KeypadModifier
_SHIFTS = (Qt.Key.Key_Shift, Qt.Key.Key_CapsLock)
_ENTER = (Qt.Key.Key_Return, Qt.Key.Key_Enter)


def list_key_hints(live: LiveMeetingState, point: AgendaPoint | None) -> tuple[tuple[str, str], ...]:
    """Return the ``(key, description)`` shortcuts available for the current point."""
    if live.detail.closed_at is not None:
        return ()
    enter = pgettext("key", "Enter")
    check_in_hints = (("F2", pgettext("key", "arrival")), ("F3", pgettext("key", "departure")))
    if not live.is_open:
        return (*check_in_hints, (enter, pgettext("key", "open")))
    common = (*check_in_hints, ("Ctrl+N", pgettext("key", "note")), ("Ctrl+Z", pgettext("key", "undo")))
    if point is None:
        return (("F9", pgettext("key", "close")), *common)
    method, number = ("M", pgettext("key", "way of voting")), ("0 – 9", pgettext("key", "number"))
    rest = pgettext("key", "rest")
    if point.is_done or point.is_discussion:
        return ((enter, pgettext("key", "next")), *common)
    if point.resolution is None:
        if point.election is not None and point.election.voting_method is VotingMethod.EACH and point.is_running:
            return (("Tab", pgettext("key", "next box")), number, ("R", rest), *common)
        return ((enter, pgettext("key", "next")), *(() if point.is_running else (method,)), *common)
    stage = point.resolution.stage
    letters = f"{stage.letters[:1]} – {stage.letters[-1:]}" if stage.number == 1 else " ".join(stage.letters)
    counts: tuple[tuple[str, str], ...] = (
        ("P", pgettext("key", "for")),
        ("C", pgettext("key", "against")),
        ("A", pgettext("key", "abstention")),
    )
    if stage.voting_method is VotingMethod.VERSIONS:
        counts = ((letters, pgettext("key", "version")), ("S", pgettext("key", "abstention")))
    elif stage.voting_method is VotingMethod.MENTIONS:
        counts = ((letters, pgettext("key", "proposal")), ("Tab", pgettext("key", "next mention")))
    before = (method,) if point.slate is not None else (method, ("T", pgettext("key", "amend")))
    return (*(() if point.is_running else before), *counts, number, ("R", rest), *common)


def handle_key(page: LiveMeetingPage, event: QKeyEvent) -> bool:
    """Run the shortcut of a key press and return whether it was handled.

    Letters are shortcuts only outside text fields.
    """
    key = event.key()
    if event.text() and page.typed_ahead.buffer_key(event):
        return True
    is_letter = event.text().isalpha() and not get_key_digit(event)
    if not is_letter and key not in _SHIFTS and page.name_detector.end():
        # The pending letter may have moved the focus.
        return QCoreApplication.sendEvent(page.focusWidget() or page, event)
    if key == Qt.Key.Key_F3:
        page.show_check_in().begin_departure()
        return True
    if key == Qt.Key.Key_F4:
        page.toggle_agenda()
        return True
    if key == Qt.Key.Key_F7:
        page.meeting_actions.begin_resolution()
        return True
    if key in (Qt.Key.Key_F8, Qt.Key.Key_F9):
        (page.meeting_actions.pause_or_resume if key == Qt.Key.Key_F8 else page.meeting_actions.close)()
        return True
    focus = page.focusWidget()
    if page.live is None or event.modifiers() & ~_PLAIN:
        return False
    is_text = isinstance(focus, (QLineEdit, QPlainTextEdit))
    if is_letter and page.centre.is_showing(page.election) and (isinstance(focus, VoteCountField) or not is_text):
        _handle_election_letter(page, event.text(), Qt.Key(key))
        return True
    if is_text and not isinstance(focus, VoteBreakdownCell):
        return is_letter and isinstance(focus, VoteCountField) and page.presence.check_in.begin_with(event.text())
    if key in _ENTER:
        return page.centre.act()
    is_vote = page.centre.is_showing(page.vote)
    if is_vote and is_letter:
        _handle_vote_letter(page, event.text(), Qt.Key(key))
        return True
    if is_vote and page.vote.is_running and (get_key_digit(event) or event.text() in ("+", "-")):
        page.vote.take_focus()
        page.vote.type_key(event)
        return True
    # Any other typed or scanned input starts a check-in search.
    return bool(is_letter or get_key_digit(event)) and page.presence.check_in.begin_with(event.text())


def _handle_election_letter(page: LiveMeetingPage, letter: str, key: Qt.Key) -> None:
    """Treat a letter as the shortcut M, I or R, or as part of an arriving member's name."""
    election, spelling = page.election, page.name_detector
    buttons = {Qt.Key.Key_M: election.voting_method_button, Qt.Key.Key_I: election.import_button}
    shortcut_button = (
        buttons[key] if key in buttons and buttons[key].isEnabled() and not buttons[key].isHidden() else None
    )
    is_key = shortcut_button is not None or (key == Qt.Key.Key_R and election.can_fill_remainder)
    if spelling.detect_word(letter, is_key=is_key, is_roll_call=False):
        return
    if shortcut_button is not None:
        page.setFocus()  # Keep a following digit out of the count fields.
        spelling.defer_shortcut(
            letter,
            page.method_actions.show_methods
            if shortcut_button is election.voting_method_button
            else page.meeting_actions.import_online_votes,
        )
    else:
        spelling.record_shortcut(letter, election.fill_remainder())


def _handle_vote_letter(page: LiveMeetingPage, letter: str, key: Qt.Key) -> None:
    """Treat a letter as a voting shortcut, or as part of an arriving member's name."""
    vote, spelling = page.vote, page.name_detector
    commands = {
        Qt.Key.Key_D: page.recusal.begin,
        Qt.Key.Key_S: vote.request_secret_ballot,
        Qt.Key.Key_X: vote.skip_vote,
    }
    keys = get_choice_keys(vote.entry.detail.resolution.stage) if vote.entry is not None else {}
    if vote.card.voting_method_button.isEnabled():
        commands[Qt.Key.Key_M] = page.method_actions.show_methods
    if not vote.card.amend.isHidden():
        commands[Qt.Key.Key_T] = page.meeting_actions.amend
    if vote.card.allows_import:
        commands[Qt.Key.Key_I] = vote.request_import
    is_roll_call = vote.voters.is_roll_call
    is_key = key in (*keys, *commands) or (key == Qt.Key.Key_R and not is_roll_call)
    if spelling.detect_word(letter, is_key=is_key, is_roll_call=is_roll_call):
        return
    if key in commands and key not in keys:

        def run_command() -> None:
            page.take_focus()
            commands[key]()

        page.setFocus()  # Keep a following digit out of the count fields.
        spelling.defer_shortcut(letter, run_command)
    elif key in keys:
        is_recorded = is_roll_call or not vote.is_running
        spelling.record_shortcut(
            letter, page.meeting_actions.create_restore_point() if is_recorded else vote.create_restore_point()
        )
        vote.select_choice(keys[key])
    else:
        spelling.record_shortcut(letter, vote.create_restore_point())
        vote.fill_remainder()
