"""What the program writes into minutes by itself: from the sitting, or from the agenda."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from PySide6.QtCore import QObject

from secretariat.base.i18n import _
from secretariat.meetings.rows import MeetingSheet
from secretariat.meetings.rules import Ballot, MeetingState, MinutesState
from secretariat.meetings.rules.subjects import own_words
from secretariat.meetings.writing.rules.joining import joined
from secretariat.meetings.writing.rules.plain import inline, literal_lines
from secretariat.ui.act import act
from secretariat.ui.context import UiContext

if TYPE_CHECKING:
    from secretariat.ui.meetings.minutes import MinutesView


class MinutesWriter(QObject):
    """Written again, a text takes the place of the one before it; what was typed stays."""

    def __init__(self, context: UiContext, view: MinutesView) -> None:
        super().__init__()
        self._context, self._app, self._view = context, context.opened, view
        self._written: dict[tuple[int, bool], str] = {}

    def begin(self, sheet: MeetingSheet) -> None:
        """Write the first draft of a sitting that was held here."""
        is_held = sheet.state in (MeetingState.CLOSED, MeetingState.QUORUM_FAILED)
        if is_held and sheet.minutes_state is MinutesState.NONE:
            self.from_sitting(is_first=True)

    def from_sitting(self, *, is_first: bool = False) -> None:
        """Put what was recorded into sentences, and name those who sign."""
        sheet, writing = self._view.sheet, self._app.writing
        if sheet is None:
            return

        def done(found: Any) -> None:
            text, facts = found
            if self._view.sheet is None or self._view.sheet.id != sheet.id or (is_first and facts.opened_at is None):
                return
            for field, who in (
                (self._view.chair, facts.signing_chair), (self._view.secretary, facts.signing_secretary)
            ):  # fmt: skip
                if who is not None and not field.text().strip():
                    field.setText(who.text.replace("\u00a0", " "))
            self._put(sheet, text, is_agenda=False)

        act(
            self._context, lambda _p: (writing.draft_minutes(sheet.id), writing.facts(sheet.id)), on_done=done,
            owner=self._view,
        )  # fmt: skip

    def from_agenda(self) -> None:
        """Put one heading per agenda item, with a line for the vote where there is one."""
        sheet = self._view.sheet
        if sheet is None:
            return
        parts = []
        for item in sheet.agenda:
            parts += [f"## {item.position}. {inline(item.title)}", *literal_lines(own_words(item.details))]
            if item.ballot is not Ballot.NONE:
                parts.append(_("This resolution, put to the vote, is … by … votes for, … against and … abstentions."))
        self._put(sheet, "\n\n".join(parts) + "\n", is_agenda=True)

    def _put(self, sheet: MeetingSheet, text: str, *, is_agenda: bool) -> None:
        shown, key = self._view.text, (sheet.id, is_agenda)
        draft = shown.as_written(text)
        shown.insert_draft(joined(self._written.get(key, ""), draft, shown.as_written(shown.markdown())).text)
        self._written[key] = draft
        shown.edited.emit()
