"""The half-days of an event: their hours, who attended which, and the certificates that follow from it."""

from __future__ import annotations

from collections.abc import Callable
from datetime import time
from pathlib import Path
from typing import Any

from PySide6.QtCore import QModelIndex, QPoint, QSize, Qt

from secretariat.base.dates import Tense
from secretariat.base.errors import Refusal
from secretariat.base.i18n import _, ngettext
from secretariat.base.progress import Progress
from secretariat.events.commands.half_days import SaveHalfDay
from secretariat.events.printing.completion import duration_text
from secretariat.events.rows import RegistrationRow
from secretariat.events.rows.half_days import HalfDaysSheet
from secretariat.events.rules import EventGroup
from secretariat.events.rules.half_days import Hours, day_count
from secretariat.ui.act import act
from secretariat.ui.dialogs.base import SheetDialog
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.events.half_days_grid import PresenceGrid
from secretariat.ui.live import Live
from secretariat.ui.page import Page
from secretariat.ui.printing import preview_print
from secretariat.ui.widgets.basics import button, label, row
from secretariat.ui.widgets.dates import DateEdit, TimeEdit
from secretariat.ui.widgets.editor import Problems
from secretariat.ui.widgets.form import Form
from secretariat.ui.widgets.panels import framed
from secretariat.ui.widgets.plain import PlainMenu


class HalfDaysDialog(SheetDialog):
    """Each tick is recorded at once, and is one step to undo."""

    def __init__(self, page: Page, event_id: int) -> None:
        super().__init__(page, _("Half-days and attendance"), size=QSize(940, 620))
        self._page, self.context, self._event_id = page, page.context, event_id
        self._service = self.context.opened.attendance
        self._is_writable = not self.context.opened.store.is_read_only
        self.grid, self.problems = PresenceGrid(), Problems()
        self.add = button(_("Add a half-day…"), icon="plus", on=lambda: self._edit(None), compact=True)
        self.change = button(_("Change its hours…"), icon="edit", on=self._change, compact=True)
        self.remove = button(_("Remove it"), icon="trash", on=self._remove, compact=True)
        self.hint = label(_("Space ticks who signed."), "small")
        self.body.setContentsMargins(26, 0, 26, 10)
        self.body.setSpacing(8)
        self.body.addLayout(row(self.add, self.change, self.remove, None, self.hint))
        self.body.addWidget(self.problems)
        self.body.addWidget(framed(self.grid), 1)
        self.add_button(_("Close"), on=self.reject)
        self.certify = self.add_button(_("Certificates of completion…"), "primary", icon="printer", on=self._offer)
        self.grid.toggled.connect(self._toggle)
        self.grid.moved.connect(self._follow)
        self.live = Live(self, self.context)
        self.live.ask(lambda app: app.attendance.sheet(event_id), self._show, on_refused=lambda _gone: self.reject())
        self._follow()
        self.grid.setFocus()

    def _show(self, sheet: HalfDaysSheet) -> None:
        self.grid.show_sheet(sheet)
        count = ngettext("{count} half-day", "{count} half-days", len(sheet.half_days))
        likely = "" if sheet.is_recorded else _("proposed from the hours of the event: check them")
        self.set_subtitle(" · ".join(filter(None, (sheet.event.title, count, duration_text(sheet.half_days), likely))))
        self.certify.setVisible(sheet.event.group is EventGroup.TRAINING)
        self._follow()

    def _follow(self) -> None:
        """The buttons speak of the half-day that the keyboard is on."""
        self.add.setEnabled(self._is_writable and self.grid.presences.sheet is not None)
        for each in (self.change, self.remove):
            each.setEnabled(self._is_writable and self._half_day() is not None)
        self.hint.setVisible(self._is_writable)

    def _half_day(self) -> Hours | None:
        return self.grid.presences.half_day(self.grid.currentIndex())

    def _ask(self, work: Callable[[], object]) -> None:
        self.problems.hide()
        act(self.context, lambda _progress: work(), on_refused=self._refuse, owner=self)

    def _refuse(self, refusal: Refusal) -> None:
        self.problems.show_sentence(str(refusal))

    def _toggle(self, index: QModelIndex) -> None:
        model = self.grid.presences
        (people, half_days), is_present = model.meant(index), not model.is_ticked(index)
        if not people:
            self.problems.show_sentence(_("Nobody has registered yet."))
        elif self._is_writable:
            self._ask(lambda: self._service.note_presence(self._event_id, people, half_days, is_present=is_present))

    def _remove(self) -> None:
        if (hours := self._half_day()) is not None:
            self._ask(lambda: self._service.drop_half_day(self._event_id, hours))

    def _change(self) -> None:
        if (hours := self._half_day()) is not None:
            self._edit(hours)

    def _edit(self, hours: Hours | None) -> None:
        if (sheet := self.grid.presences.sheet) is not None:
            self.problems.hide()
            open_half_day(self._page, sheet, hours, over=self)

    def _offer(self) -> None:
        """All certificates, or that of the person whom the keyboard is on, which goes to one firm."""
        sheet, person = self.grid.presences.sheet, self.grid.presences.person(self.grid.currentIndex())
        count = sum(map(bool, sheet.attended.values())) if sheet else 0
        if sheet is None or person is None or not sheet.attended[person.id] or count < 2:
            self.print_certificates(None)
            return
        menu = PlainMenu(self)
        menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        first = menu.addAction(_("Of all {count} who attended", count=count), lambda: self.print_certificates(None))
        menu.addAction(_("Of {name} only", name=person.name), lambda: self.print_certificates(person))
        menu.popup(self.certify.mapToGlobal(QPoint(0, -menu.sizeHint().height() - 2)))
        menu.setActiveAction(first)

    def print_certificates(self, person: RegistrationRow | None) -> None:
        """Show the certificates, to print or to keep."""
        sheet, only = self.grid.presences.sheet, person.id if person else None
        if sheet is None:
            return
        title = _("Certificate of completion")
        name = " ".join(filter(None, (title, person.name if person else "", sheet.event.title)))
        self.problems.hide()

        def write(target: Path, progress: Progress) -> int:
            return self._service.write_certificates(self._event_id, target, only=only, progress=progress)

        preview_print(self.context, self, write, title=title, file_name=f"{name}.pdf", waiting=title)


def open_half_day(page: Page, sheet: HalfDaysSheet, hours: Hours | None, *, over: SheetDialog | None = None) -> None:
    """The form of one half-day; a new one starts from the first morning or afternoon that is free."""
    event = sheet.event
    form = Form()
    form.add("starts_on", _("Date"), DateEdit(Tense.EITHER, today=page.context.today), 6, required=True)
    form.add("starts", _("Start"), TimeEdit(), 3, required=True)
    form.add("ends", _("End"), TimeEdit(), 3, required=True)

    def make(values: dict[str, Any]) -> SaveHalfDay:
        return SaveHalfDay(event_id=event.id, replaces=hours, **values)

    days = range(day_count(event.starts_at, event.ends_at))
    usual = [Hours(day, *each) for day in days for each in ((time(9), time(12, 30)), (time(13, 30), time(17)))]
    shown = hours or next((each for each in usual if not any(map(each.overlaps, sheet.half_days))), None)
    dialog = FormDialog(
        page,
        form,
        title=_("Hours of the half-day") if hours else _("New half-day"),
        subtitle=event.title,
        verb=_("Save"),
        make=make,
        send=page.context.opened.attendance.save_half_day,
        size=QSize(600, 260),
        draft_name=f"half-day-{event.id}" + (f"-{hours.day}-{hours.starts:%H%M}" if hours else ""),
        over=over,
    )
    if shown is None:
        dialog.begin({"starts_on": event.ends_on})
    else:
        dialog.begin({"starts_on": shown.on(event.starts_on), "starts": shown.starts, "ends": shown.ends})
