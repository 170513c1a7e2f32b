"""Print an event's badges, for everybody or one person, on a label sheet."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from typing import BinaryIO

from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.progress import Progress
from secretariat.features.events.documents.badges import (
    DEFAULT_BADGE_SHEET,
    EventBadges,
    list_badge_holders,
    write_badges,
)
from secretariat.features.events.rows.events import EventDetail
from secretariat.features.members.ui.shared.label_printing_dialog_base import (
    MAX_PREVIEW_CELLS,
    LabelPlacement,
    LabelSheetDialog,
)
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.validated_form_grid import FormWidget
from secretariat.ui.widgets.value_edits import CountEdit


class BadgesDialog(LabelSheetDialog):
    """Print a badge for each participant who has a place, and blank badges for walk-ins."""

    file_name = N_("Badges {date}")
    settings_key = "badges"

    def __init__(self, window: QWidget | None, context: UiContext, detail: EventDetail) -> None:
        self._detail = detail
        self._badges: EventBadges | None = None
        super().__init__(
            window,
            context,
            title=_("Badges"),
            subtitle=detail.row.title,
            default_format=DEFAULT_BADGE_SHEET,
            is_cards=True,
        )

    def add_options(self, form: FormWidget) -> None:
        """Add the fields that choose whose badges to print and how many blank ones."""
        people = [(row.id, row.name) for row in list_badge_holders(self._detail)]
        form.add("only", _("For whom"), ComboField([(None, _("Everybody registered")), *people]), 12)
        form.add("blank", _("Blank badges"), CountEdit(minimum=0, max_digits=2), 12)

    def on_option_changed(self, key: str) -> None:
        """Rebuild the badges when the person or the number of blank badges changes."""
        if key in ("only", "blank"):
            self.load()
        else:
            super().on_option_changed(key)

    def load(self) -> None:
        """Build the badges for the chosen options in the background."""
        attendance = self.context.opened.attendance
        event_id = self._detail.row.id
        only = self.form.value("only")
        blank = self.form.value("blank") or 0
        act(
            self.context,
            lambda _progress: attendance.build_badges(event_id, only=only, blank=blank),
            on_done=self._on_loaded,
        )

    def _on_loaded(self, badges: EventBadges) -> None:
        self._badges = badges
        event = self._detail.row
        count = len(badges.badges)
        waiting = event.counts.waiting if self.form.value("only") is None else 0
        if count:
            summary = ngettext("{count} badge", "{count} badges", count)
        else:
            summary = _("Nobody is registered yet. Enter the number of blank badges to print.")

        left_out = ngettext(
            "{count} person on the waiting list gets no badge.",
            "{count} people on the waiting list get no badge.",
            waiting,
        )
        self.set_ready(
            badges.badges,
            today=f"{event.title} {event.starts_on.isoformat()}",
            left_out=left_out,
            missing=("",) * waiting,  # their number, without names
            summary=summary,
        )

    def write_sheets(
        self, target: Path | BinaryIO, placement: LabelPlacement, progress: Progress | None, *, is_preview: bool
    ) -> int:
        """Write the badges on label sheets, keeping only the first ones for a preview."""
        badges = self._badges
        assert badges is not None
        return write_badges(
            target,
            replace(badges, badges=badges.badges[:MAX_PREVIEW_CELLS]) if is_preview else badges,
            sheet=placement.sheet,
            start_cell=placement.start_cell,
            offset_mm=placement.offset_mm,
            outlines=placement.outlines,
            progress=progress,
        )
