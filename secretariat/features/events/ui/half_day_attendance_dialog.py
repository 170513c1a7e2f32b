"""Edit an event's half-days and attendance, and print the certificates."""

from __future__ import annotations

from collections.abc import Callable
from datetime import time
from pathlib import Path
from typing import Any

from PySide6.QtCore import QModelIndex, QPoint, QSize, Qt

from secretariat.core.date_parsing_and_holidays import DateTense
from secretariat.core.errors import UserError
from secretariat.core.i18n import _, ngettext
from secretariat.core.progress import Progress
from secretariat.features.events.commands.half_days import SaveHalfDay
from secretariat.features.events.documents.completion_certificates import format_total_duration
from secretariat.features.events.rows import RegistrationRow
from secretariat.features.events.rows.half_days import HalfDaysDetail
from secretariat.features.events.rules import EventGroup
from secretariat.features.events.rules.half_days import HalfDayHours, count_event_days
from secretariat.features.events.ui.attendance_grid import PresenceGrid
from secretariat.ui.actions import act
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.page_base import Page
from secretariat.ui.pdf_preview_and_printing import preview_print
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.basic_controls import button, label, row
from secretariat.ui.widgets.date_time_fields import DateEdit, TimeEdit
from secretariat.ui.widgets.layout_containers import wrap_in_card
from secretariat.ui.widgets.record_editor import FormErrorSummary
from secretariat.ui.widgets.validated_form_grid import FormWidget


class HalfDaysDialog(ModalDialog):
    """Edit attendance per half-day; each tick is saved at once as one undo step."""

    def __init__(self, page: Page, event_id: int) -> None:
        super().__init__(page, _("Half-days and attendance"), size=QSize(940, 620))
        self._page, self.context, self._event_id = page, page.context, event_id
        self._service = self.context.opened.attendance
        self._is_writable = not self.context.opened.store.is_read_only
        self.grid, self.problems = PresenceGrid(), FormErrorSummary()
        self.add = button(_("Add a half-day…"), icon="plus", on=lambda: self._edit(None), compact=True)
        self.change = button(_("Change its hours…"), icon="edit", on=self._change, compact=True)
        self.remove = button(_("Remove it"), icon="trash", on=self._remove, compact=True)
        self.hint = label(_("Space ticks who signed."), "small")
        self.body.setContentsMargins(26, 0, 26, 10)
        self.body.setSpacing(8)
        self.body.addLayout(row(self.add, self.change, self.remove, None, self.hint))
        self.body.addWidget(self.problems)
        self.body.addWidget(wrap_in_card(self.grid), 1)
        self.add_button(_("Close"), on=self.reject)
        self.certify = self.add_button(
            _("Certificates of completion…"), "primary", icon="printer", on=self._choose_certificates
        )
        self.grid.toggled.connect(self._toggle)
        self.grid.moved.connect(self._update_buttons)
        self.live = LiveQuery(self, self.context)
        self.live.set_query(
            lambda app: app.attendance.detail(event_id), self._show, on_refused=lambda _gone: self.reject()
        )
        self._update_buttons()
        self.grid.setFocus()

    def _show(self, detail: HalfDaysDetail) -> None:
        self.grid.show_detail(detail)
        count = ngettext("{count} half-day", "{count} half-days", len(detail.half_days))
        guess_hint = "" if detail.is_recorded else _("proposed from the hours of the event: check them")
        self.set_subtitle(
            " · ".join(filter(None, (detail.event.title, count, format_total_duration(detail.half_days), guess_hint)))
        )
        self.certify.setVisible(detail.event.group is EventGroup.TRAINING)
        self._update_buttons()

    def _update_buttons(self) -> None:
        """Enable the buttons according to the half-day of the current cell."""
        self.add.setEnabled(self._is_writable and self.grid.presences.detail is not None)
        for control in (self.change, self.remove):
            control.setEnabled(self._is_writable and self._get_current_half_day() is not None)
        self.hint.setVisible(self._is_writable)

    def _get_current_half_day(self) -> HalfDayHours | None:
        return self.grid.presences.get_half_day(self.grid.currentIndex())

    def _run(self, work: Callable[[], object]) -> None:
        self.problems.hide()
        act(self.context, lambda _progress: work(), on_refused=self._show_error, owner=self)

    def _show_error(self, error: UserError) -> None:
        self.problems.show_message(str(error))

    def _toggle(self, index: QModelIndex) -> None:
        model = self.grid.presences
        (people, half_days), is_present = model.get_cell_scope(index), not model.is_ticked(index)
        if not people:
            self.problems.show_message(_("Nobody has registered yet."))
        elif self._is_writable:
            self._run(lambda: self._service.record_attendance(self._event_id, people, half_days, is_present=is_present))

    def _remove(self) -> None:
        if (hours := self._get_current_half_day()) is not None:
            self._run(lambda: self._service.remove_half_day(self._event_id, hours))

    def _change(self) -> None:
        if (hours := self._get_current_half_day()) is not None:
            self._edit(hours)

    def _edit(self, hours: HalfDayHours | None) -> None:
        if (detail := self.grid.presences.detail) is not None:
            self.problems.hide()
            open_half_day_form(self._page, detail, hours, over=self)

    def _choose_certificates(self) -> None:
        """Offer all certificates, or only the selected person's, which is sent to one firm."""
        detail, person = self.grid.presences.detail, self.grid.presences.get_person(self.grid.currentIndex())
        count = sum(map(bool, detail.attended.values())) if detail else 0
        if detail is None or person is None or not detail.attended[person.id] or count < 2:
            self.print_certificates(None)
            return
        menu = PlainMenu(self)
        menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        first = menu.addAction(_("Of all {count} who attended", count=count), lambda: self.print_certificates(None))
        menu.addAction(_("Of {name} only", name=person.name), lambda: self.print_certificates(person))
        menu.popup(self.certify.mapToGlobal(QPoint(0, -menu.sizeHint().height() - 2)))
        menu.setActiveAction(first)

    def print_certificates(self, person: RegistrationRow | None) -> None:
        """Open the print preview of one person's certificate, or of all if ``person`` is None."""
        detail, only = self.grid.presences.detail, person.id if person else None
        if detail is None:
            return
        title = _("Certificate of completion")
        name = " ".join(filter(None, (title, person.name if person else "", detail.event.title)))
        self.problems.hide()

        def write(target: Path, progress: Progress) -> int:
            return self._service.write_certificates(self._event_id, target, only=only, progress=progress)

        preview_print(self.context, self, write, title=title, file_name=f"{name}.pdf", progress_title=title)


def open_half_day_form(
    page: Page, detail: HalfDaysDetail, hours: HalfDayHours | None, *, over: ModalDialog | None = None
) -> None:
    """Open the form of a half-day; a new one defaults to the first free morning or afternoon."""
    event = detail.event
    form = FormWidget()
    form.add("starts_on", _("Date"), DateEdit(DateTense.EITHER, today=page.context.today), 6, required=True)
    form.add("starts", _("Start"), TimeEdit(), 3, required=True)
    form.add("ends", _("End"), TimeEdit(), 3, required=True)

    def build_command(values: dict[str, Any]) -> SaveHalfDay:
        return SaveHalfDay(event_id=event.id, replaces=hours, **values)

    days = range(count_event_days(event.starts_at, event.ends_at))
    usual = [HalfDayHours(day, *times) for day in days for times in ((time(9), time(12, 30)), (time(13, 30), time(17)))]
    initial = hours or next((slot for slot in usual if not any(map(slot.overlaps, detail.half_days))), None)
    dialog = FormDialog(
        page,
        form,
        title=_("Hours of the half-day") if hours else _("New half-day"),
        subtitle=event.title,
        verb=_("Save"),
        make=build_command,
        send=page.context.opened.attendance.save_half_day,
        size=QSize(600, 260),
        draft_name=f"half-day-{event.id}" + (f"-{hours.day}-{hours.starts:%H%M}" if hours else ""),
        over=over,
    )
    if initial is None:
        dialog.begin({"starts_on": event.ends_on})
    else:
        dialog.begin(
            {"starts_on": initial.compute_date(event.starts_on), "starts": initial.starts, "ends": initial.ends}
        )
