"""Describe the place in the minutes where a dialog adds or corrects a fact."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from datetime import datetime, time
from zoneinfo import ZoneInfo

from PySide6.QtWidgets import QLineEdit, QWidget

from secretariat.core.date_arithmetic import find_nearest_datetime
from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_
from secretariat.core.text_normalization import name_key
from secretariat.db.version_conflicts import check_value_unchanged
from secretariat.features.meetings.minutes.rows import (
    MinutesEditorData,
)
from secretariat.features.meetings.rules.minutes_structure import MinutesPosition
from secretariat.features.meetings.ui.minutes.generic_fact_dialog import FactDialog, build_fact_draft_name
from secretariat.ui.context import UiContext
from secretariat.ui.widgets.name_picker import build_text_picker


@dataclass(frozen=True, slots=True, kw_only=True)
class MinutesLocation:
    """Describe the cursor's location in the minutes for the fact dialogs.

    ``at`` is the instant just after the preceding fact, and ``item_id`` is the enclosing agenda item.
    """

    context: UiContext
    parent: QWidget
    page: MinutesEditorData
    at: datetime
    item_id: int | None
    spot: MinutesPosition | None

    @property
    def meeting_id(self) -> int:
        return self.page.live_meeting.meeting.id

    def to_local_time(self, at: datetime | None) -> time | None:
        """Convert an instant to the time of day in the meeting's time zone, truncated to the minute."""
        if at is None:
            return None
        return at.astimezone(ZoneInfo(self.page.facts.time_zone)).time().replace(second=0, microsecond=0)

    def to_instant(self, hour: time, near: datetime | None = None) -> datetime:
        """Convert a local time of day to the instant closest to ``near``, by default to this location's instant."""
        return find_nearest_datetime(hour, (near or self.at).astimezone(ZoneInfo(self.page.facts.time_zone)))

    def build_dialog(self, title: str, subtitle: str = "", height: int = 300) -> FactDialog:
        return FactDialog(self.context, self.parent, title, subtitle, height=height)

    def watch(self, dialog: FactDialog, read: Callable[[MinutesEditorData], object]) -> None:
        """Make a dialog refuse to save if someone else has changed the fact that ``read`` picks from the page."""
        shown = (read(self.page),)
        minutes = self.context.opened.minutes
        dialog.check_unchanged = lambda: check_value_unchanged(shown, (read(minutes.page(self.meeting_id)),))

    def build_draft_name(self, kind: str, number: int | None = None) -> str:
        return build_fact_draft_name(self.meeting_id, kind, number)

    def build_person_field(self) -> QLineEdit:
        """Build a text field that completes the names of the meeting's possible speakers."""
        return build_text_picker(speaker.name for speaker in self.page.speakers.all)

    def resolve_full_name(self, key: str, typed: str) -> str:
        """Expand a single word to the full name of the only matching speaker, e.g. « morel » to Camille Morel.

        Other input is returned unchanged. Raises ``ValidationError`` on field ``key`` unless exactly one speaker
        matches.
        """
        if not typed or len(typed.split()) > 1:
            return typed
        names = [speaker.name for speaker in self.page.speakers.all if name_key(typed) in speaker.search_words]
        if len(names) != 1:
            raise ValidationError({key: UserError(N_("Enter the first and last name."))})
        return names[0]
