"""Show pop-ups at the cursor of the minutes editor: speaker names, additions, formatting and corrections."""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence
from datetime import datetime
from functools import partial

from PySide6.QtCore import QEvent, QObject, QPoint, Qt
from PySide6.QtGui import QInputMethodEvent, QKeyEvent, QTextBlock, QTextCursor, QTextDocument
from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import join_details
from secretariat.core.rich_text import MarkdownRun
from secretariat.features.meetings.minutes.rules.speaker_autocomplete import Speaker, SpeakerIndex
from secretariat.features.meetings.rules.presence import ParticipationMode
from secretariat.features.meetings.ui.minutes.background_painting import RIGHT_MARGIN, find_fact_bounds, get_block_rect
from secretariat.features.meetings.ui.minutes.suggestion_list import MinutesSuggestion, MinutesSuggestionList
from secretariat.features.meetings.ui.minutes.text_edit import MinutesTextEdit
from secretariat.ui import theme
from secretariat.ui.widgets.basic_controls import KeyCap, button, row
from secretariat.ui.widgets.layout_containers import Panel
from secretariat.ui.widgets.rich_text_blocks import get_char_format
from secretariat.ui.widgets.rich_text_edit import ENTER

_WORD = re.compile(r"[^\W\d_]+$")  # the letters that end a text
_SLASH = re.compile(r"(?:^|\s)/$")
_MAX_WORD_LENGTH = 40


class MinutesCompleter(QObject):
    """Suggest speakers after three letters of a name, and additions after « / ». Escape closes the list.

    ``hour`` returns the meeting time at the cursor; ``correction`` returns the label of the button that corrects the
    fact under the cursor.
    """

    def __init__(
        self, text: MinutesTextEdit, *, hour: Callable[[], datetime | None], correct: Callable[[], object]
    ) -> None:
        super().__init__(text)
        self._text = text
        self._hour = hour
        self.speakers = SpeakerIndex()
        self.additions: Sequence[MinutesSuggestion] = ()
        self.correction: Callable[[], str] = lambda: ""
        self._is_typing = False
        self._is_slash = False
        self._list_position = 0
        self._name_end_position: int | None = None

        self.list = MinutesSuggestionList(_("Proposals"), text)
        self.list.setProperty("popup", True)
        self.list.setFocusPolicy(Qt.FocusPolicy.NoFocus)

        self.correct = button("", "quiet", icon="edit", compact=True, on=correct)
        self._key = KeyCap("F2")
        self.restore = button(
            _("Restore the proposed text"), "quiet", icon="undo", compact=True, on=text.restore_current_fact
        )
        self.fact_bar = self._build_toolbar(
            self.restore,
            self.correct,
            self._key,
            button(_("Write below"), "quiet", icon="plus", compact=True, on=text.prepare_insertion),
            KeyCap("Enter"),
        )
        self.format_bar = self._build_toolbar(
            button(_("Bold"), "quiet", compact=True, on=text.toggle_bold, tip=_("Bold (Ctrl+B)")),
            button(_("Italic"), "quiet", compact=True, on=text.toggle_italic, tip=_("Italic (Ctrl+I)")),
            button(_("Bullets"), "quiet", icon="list", compact=True, on=text.toggle_list),
            button(_("Table"), "quiet", icon="table", compact=True, on=text.insert_table),
        )
        self.list.hide()

        text.key_filter = self._handle_key
        text.installEventFilter(self)
        text.edited.connect(self._update_suggestions)
        for signal in (
            text.edited,
            text.laid_out,
            text.cursorPositionChanged,
            text.selectionChanged,
            text.verticalScrollBar().valueChanged,
        ):
            signal.connect(self._update_popups)

    def _build_toolbar(self, *parts: QWidget) -> Panel:
        toolbar = Panel("card", margins=(3, 2, 6, 2), parent=self._text)
        toolbar.add(row(*parts, spacing=2))
        for widget in parts:
            # every button has a shortcut; the text keeps the focus
            widget.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        toolbar.hide()
        return toolbar

    def eventFilter(self, _watched: QObject, event: QEvent) -> bool:
        """Hide the pop-ups on focus loss or resize, and treat input method text as typing."""
        if event.type() in (QEvent.Type.FocusOut, QEvent.Type.Resize):
            for widget in (self.list, self.fact_bar, self.format_bar):
                widget.hide()
        elif isinstance(event, QInputMethodEvent):  # e.g. an accent typed with a dead key
            self._add_space_after_name(event.commitString())
            self._is_typing = True
        return False

    def _add_space_after_name(self, typed: str) -> None:
        """Insert a space before a word typed right after a completed speaker name, but not before punctuation."""
        cursor = self._text.textCursor()
        is_after_name = cursor.position() == self._name_end_position and not cursor.hasSelection()
        if typed:
            self._name_end_position = None
            if is_after_name and (typed[0].isalnum() or typed[0] in "(«"):
                cursor.insertText(" ", get_char_format())

    def _handle_key(self, event: QKeyEvent) -> bool:
        key = event.key()
        popup = self.list
        self._add_space_after_name(event.text())

        # Open the paragraph after a fact first, so that this does not count as typing.
        cursor = self._text.textCursor()
        is_after_non_digit = cursor.atBlockEnd() and not cursor.block().text()[-1:].isdigit()
        if event.text() == "/" and (cursor.atBlockStart() or is_after_non_digit):
            self._text.prepare_insertion()
        self._is_typing = key == Qt.Key.Key_Backspace or (bool(event.text()) and event.text().isprintable())

        if popup.isHidden():
            return False

        chosen = None
        if self._is_slash:
            shortcut = f"/ {event.text().upper()}"
            chosen = next((suggestion for suggestion in popup.suggestions if suggestion.cap == shortcut), None)
        if chosen is not None:
            chosen.take()
        elif key in ENTER:
            popup.activate_current()
        elif key in (Qt.Key.Key_Down, Qt.Key.Key_Up):
            step = 1 if key == Qt.Key.Key_Down else -1
            popup.setCurrentRow((popup.currentRow() + step) % popup.count())
        elif key == Qt.Key.Key_Escape:
            popup.hide()
        else:
            return False
        return True

    def _update_suggestions(self) -> None:
        is_typing = self._is_typing
        self._is_typing = False
        cursor = self._text.textCursor()
        line = cursor.block().text()
        offset = cursor.positionInBlock()
        is_inside_word = line[offset : offset + 1].isalpha()

        suggestions: list[MinutesSuggestion] = []
        self._is_slash = is_typing and self._text.is_in_free_text() and _SLASH.search(line[:offset]) is not None
        if self._is_slash:
            suggestions = [addition._replace(take=partial(self._run_addition, addition)) for addition in self.additions]
        elif is_typing and not is_inside_word:
            word = _WORD.search(line[max(0, offset - _MAX_WORD_LENGTH) : offset])
            if word:
                suggestions = self._suggest_speakers(word.group())
        self._show_list(suggestions)

    def _suggest_speakers(self, prefix: str) -> list[MinutesSuggestion]:
        # The hour is worked out only if some name matches.
        hour = self._hour() if self.speakers.search(prefix, None) else None
        return [
            MinutesSuggestion(
                speaker.name, partial(self._insert_speaker, speaker, len(prefix)), _format_speaker_detail(speaker, hour)
            )
            for speaker in self.speakers.search(prefix, hour)
        ]

    def show_choices(self, suggestions: Sequence[MinutesSuggestion], width: int) -> None:
        """Show a list of suggestions at the cursor for the user to choose from."""
        self._is_slash = False
        self._show_list(suggestions, width)

    def _show_list(self, suggestions: Sequence[MinutesSuggestion], width: int = 320) -> None:
        """Show the list under the cursor, or above it if there is no space. Hide the list if it is empty."""
        if not suggestions:
            self.list.hide()
            return
        text = self._text
        popup = self.list
        self._list_position = text.textCursor().position()
        popup.show_suggestions(suggestions)
        popup.setFixedWidth(min(theme.current().px(width), text.width() - 16))

        line = text.cursorRect().translated(text.viewport().pos())
        below = line.bottom() + 8
        top = below if below + popup.height() <= text.height() else max(0, line.top() - 8 - popup.height())
        popup.move(max(0, min(line.left() - 24, text.width() - popup.width() - 16)), top)
        popup.show()
        popup.raise_()

    def _select_typed_prefix(self, count: int) -> QTextCursor:
        self._is_typing = False
        self.list.hide()
        cursor = self._text.textCursor()
        cursor.movePosition(QTextCursor.MoveOperation.PreviousCharacter, QTextCursor.MoveMode.KeepAnchor, count)
        return cursor

    def _run_addition(self, suggestion: MinutesSuggestion) -> None:
        self._select_typed_prefix(1).removeSelectedText()
        suggestion.take()

    def _insert_speaker(self, speaker: Speaker, prefix_length: int) -> None:
        """Replace the typed prefix with the speaker's name, e.g. « **Mme Toumi** (Cap Horizon Études) ».

        The organisation is added only at the first mention.
        """
        cursor = self._text.textCursor()
        before = cursor.block().text()[: cursor.positionInBlock() - prefix_length]
        cursor = self._select_typed_prefix(prefix_length + speaker.measure_typed_start(before))
        is_first = bool(speaker.organisation) and not self._is_introduced(speaker, cursor.selectionStart())

        cursor.beginEditBlock()
        cursor.insertText(speaker.short_name, get_char_format(MarkdownRun("", is_bold=True)))
        cursor.insertText(f" ({speaker.organisation})" if is_first else "", get_char_format())
        cursor.endEditBlock()
        self._text.setTextCursor(cursor)
        self._text.setCurrentCharFormat(get_char_format())
        self._name_end_position = cursor.position()

    def _is_introduced(self, speaker: Speaker, position: int) -> bool:
        """Return whether a speaker was named with their organisation before a position in the text."""
        document = self._text.document()
        full_mention = f"{speaker.short_name} ({speaker.organisation})".replace("\u00a0", " ")
        flags = QTextDocument.FindFlag.FindBackward | QTextDocument.FindFlag.FindCaseSensitively

        while position > 0:
            mention = document.find(full_mention, position, flags)
            if mention.isNull():
                break
            position = mention.selectionStart()
            mention.setPosition(position + 1)
            if mention.charFormat().font().bold():  # the list of guests has the same words, in regular type
                return True
        return False

    def _update_popups(self, _value: int = 0) -> None:
        """Move the toolbars to the cursor, and hide the suggestion list if the cursor has moved."""
        text = self._text
        cursor = text.textCursor()
        is_open = text.hasFocus() and not text.isReadOnly()
        if cursor.position() != self._list_position:
            self.list.hide()

        shows_format_bar = is_open and cursor.hasSelection() and text.is_in_free_text()
        shows_fact_bar = is_open and not cursor.hasSelection() and text.current_fact() is not None
        if shows_format_bar:
            cursor.setPosition(cursor.selectionStart())
            self._move_toolbar(self.format_bar, text.cursorRect(cursor).topLeft())
        if shows_fact_bar:
            self._place_fact_bar(cursor.block())
            shows_fact_bar = text.viewport().rect().intersects(text.cursorRect())

        self.format_bar.setVisible(shows_format_bar)
        self.fact_bar.setVisible(shows_fact_bar)

    def _place_fact_bar(self, block: QTextBlock) -> None:
        """Show the buttons that apply to the fact that holds ``block``, above its top right corner."""
        text = self._text
        caption = self.correction()
        self.correct.setText(caption)
        for widget in (self.correct, self._key):
            widget.setVisible(bool(caption))
        self.restore.setVisible(text.is_in_reworded_fact())
        self.fact_bar.adjustSize()

        first_block, _last_block = find_fact_bounds(block)
        top = round(get_block_rect(text, first_block).top())
        right = text.viewport().width() - theme.current().px(RIGHT_MARGIN)
        self._move_toolbar(self.fact_bar, QPoint(right - self.fact_bar.width(), max(top, self.fact_bar.height() + 4)))

    def _move_toolbar(self, bar: Panel, above: QPoint) -> None:
        bar.adjustSize()
        position = above + self._text.viewport().pos()
        top = position.y() - bar.height() - 4
        bar.move(min(position.x(), self._text.width() - bar.width() - 16), top if top >= 0 else position.y() + 28)


def _format_speaker_detail(speaker: Speaker, hour: datetime | None) -> str:
    mode_labels = {
        ParticipationMode.ROOM: _("in person"),
        ParticipationMode.REMOTE: _("by video"),
        None: _("not present at this time"),
    }
    return join_details(speaker.organisation, mode_labels[speaker.get_mode_at(hour)])
