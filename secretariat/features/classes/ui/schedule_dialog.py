"""Open the form of a class's schedule."""

from collections.abc import Sequence

from PySide6.QtCore import QSize

from secretariat.core.date_parsing import DateTense
from secretariat.core.i18n import _
from secretariat.features.classes.commands import SaveSchedule
from secretariat.features.classes.rows import ClassRow
from secretariat.features.classes.rules import compute_middle_day
from secretariat.features.classes.service import ClassService
from secretariat.features.classes.ui.slots_field import SlotsField
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.page_base import Page
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.validated_form_grid import FormWidget
from secretariat.ui.widgets.value_edits import CountEdit


def open_schedule_dialog(page: Page, row: ClassRow, classes: Sequence[ClassRow]) -> FormDialog:
    """Edit a class's schedule for its season. The teachers and places of all ``classes`` are suggested."""
    schedule = row.schedule
    form = FormWidget(page.context)
    places = {slot.place for other in classes for slot in other.schedule.slots if slot.place}
    form.add("slots", _("Every week"), SlotsField(places), value=schedule.slots)

    form.add_date("starts_on", _("First day"), schedule.starts_on, tense=DateTense.EITHER, span=6)
    form.add_date("ends_on", _("Last day"), schedule.ends_on, tense=DateTense.EITHER, span=6)
    for key in ("starts_on", "ends_on"):
        form.get_control(key, DateEdit).near = compute_middle_day(row.season)

    teachers = [other.schedule.teacher for other in classes]
    form.add_text("teacher", _("Teacher"), schedule.teacher, suggestions=teachers, span=6)
    capacity = CountEdit()
    capacity.setPlaceholderText(_("no limit"))
    form.add("capacity", _("Number of places"), capacity, 6, value=schedule.capacity)

    dialog = FormDialog(
        page,
        form,
        title=row.name,
        subtitle=_("Season {year}", year=row.season.label),
        verb=_("Save"),
        make=lambda values: SaveSchedule(activity_id=row.id, year=row.season.year, over=schedule, **values),
        send=page.context.opened.service(ClassService).save_schedule,
        size=QSize(660, 480),
        draft_name=f"class_schedule:{row.id}:{row.season.year}",
    )
    dialog.help_page = "cours"
    dialog.begin()
    form.focus("slots")
    return dialog
