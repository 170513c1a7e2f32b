"""The badges of an event, of everybody or of one person, on the sheet that is in the printer."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from typing import BinaryIO

from PySide6.QtWidgets import QWidget

from secretariat.base.i18n import N_, _, ngettext
from secretariat.base.progress import Progress
from secretariat.documents.badges import USUAL_SHEET, Badges, write_badges
from secretariat.events.printing.badges import wearers
from secretariat.events.rows import EventSheet
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.members.sheets_dialog import PREVIEWED, Placing, SheetsDialog
from secretariat.ui.widgets.fields import ComboField
from secretariat.ui.widgets.form import Form
from secretariat.ui.widgets.values import CountEdit


class BadgesDialog(SheetsDialog):
    """Everybody who has a place gets a badge; blank ones are for who comes without having registered."""

    file_name = N_("Badges {date}")
    kept_as = "badges"

    def __init__(self, window: QWidget | None, context: UiContext, sheet: EventSheet) -> None:
        self._sheet = sheet
        self._badges: Badges | None = None
        super().__init__(window, context, title=_("Badges"), subtitle=sheet.row.title, usual=USUAL_SHEET, is_cards=True)

    def add_options(self, form: Form) -> None:
        people = [(row.id, row.name) for row in wearers(self._sheet)]
        form.add("only", _("For whom"), ComboField([(None, _("Everybody who has a place")), *people]), 12)
        form.add("blank", _("Blank badges"), CountEdit(least=0, figures=2), 12)

    def changed(self, key: str) -> None:
        if key in ("only", "blank"):
            self.load()
        else:
            super().changed(key)

    def load(self) -> None:
        attendance, event_id = self.context.opened.attendance, self._sheet.row.id
        only, blank = self.form.value("only"), self.form.value("blank") or 0
        act(self.context, lambda _progress: attendance.badges(event_id, only=only, blank=blank), on_done=self._loaded)

    def _loaded(self, badges: Badges) -> None:
        self._badges, event = badges, self._sheet.row
        count, waiting = len(badges.badges), event.counts.waiting if self.form.value("only") is None else 0
        said = ngettext("{count} badge", "{count} badges", count)
        left_out = ngettext(
            "{count} person of the waiting list gets none.", "{count} people of the waiting list get none.", waiting
        )
        self.ready(
            count,
            today=f"{event.title} {event.starts_on.isoformat()}",
            left_out=left_out,
            missing=("",) * waiting,
            said=said if count else _("Nobody has a place yet: type how many blank badges you want."),
        )

    def write_sheets(
        self, target: Path | BinaryIO, placing: Placing, progress: Progress | None, *, is_preview: bool
    ) -> int:
        badges = self._badges
        assert badges is not None
        return write_badges(
            target,
            replace(badges, badges=badges.badges[:PREVIEWED]) if is_preview else badges,
            sheet=placing.sheet,
            start_cell=placing.start_cell,
            offset_mm=placing.offset_mm,
            outlines=placing.outlines,
            progress=progress,
        )
