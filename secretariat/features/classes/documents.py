"""Write the teachers' lists and the week's timetable."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from datetime import time
from itertools import zip_longest

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, document_language
from secretariat.core.locale_formatting import (
    NO_BREAK,
    format_date,
    format_short_day_month,
    format_time_range,
    format_weekday_number,
    join_details,
    join_texts,
)
from secretariat.core.progress import Progress
from secretariat.core.text_normalization import capitalise_first
from secretariat.features.classes.rows import ClassRow, SeasonClasses, TeacherList
from secretariat.features.classes.text import format_class_dates, format_pupil_count
from secretariat.features.dues.rules.classes import Slot
from secretariat.features.dues.text.class_phrases import format_slots
from secretariat.pdf.atomic_file_output import Target
from secretariat.pdf.grid_sheets import GridCell, GridSheet, write_grid_sheets
from secretariat.pdf.letterhead import Letterhead
from secretariat.pdf.table_layout import Align, PdfColumn

_SPARE_LINE_COUNT = 3  # for those who come to try a lesson


@document_language()
def write_teacher_lists(
    target: Target, letterhead: Letterhead, lists: Sequence[TeacherList], progress: Progress | None = None
) -> int:
    """Write the lists into one PDF, each on its own sheet, and return the page count."""
    sheets = [_build_teacher_sheet(teacher_list) for teacher_list in lists]
    title = sheets[0].title if len(sheets) == 1 else _("Lists of pupils")
    return write_grid_sheets(target, letterhead, title, sheets, progress=progress)


def _build_teacher_sheet(teacher_list: TeacherList) -> GridSheet:
    pupils = teacher_list.pupils
    columns = [
        (PdfColumn(title=_("Pupil"), width=42), [GridCell(heading=pupil.name) for pupil in pupils]),
        (
            PdfColumn(title=_("Age"), width=10, align=Align.CENTER),
            [GridCell("" if pupil.age is None else str(pupil.age)) for pupil in pupils],
        ),
    ]
    if any(pupil.parent for pupil in pupils):
        columns.append((PdfColumn(title=_("Parent"), width=36), [GridCell(pupil.parent) for pupil in pupils]))
    phones = [GridCell(pupil.phone) for pupil in pupils]
    columns.append((PdfColumn(title=_("Phone"), width=28), phones))
    if teacher_list.detail_title:
        details = [GridCell(pupil.detail) for pupil in pupils]
        columns.append((PdfColumn(title=teacher_list.detail_title, width=38), details))
    for day in teacher_list.weeks:
        title = format_short_day_month(day).replace(NO_BREAK, "\n")
        columns.append((PdfColumn(title=title, width=10, align=Align.CENTER), [GridCell()] * len(pupils)))

    row = teacher_list.row
    has_lesson_days = len({slot.weekday for slot in row.schedule.slots}) == 1
    count = _("{pupils} on {date}", pupils=format_pupil_count(len(pupils)), date=format_date(teacher_list.printed_on))
    legend = _("Each column is the week that starts on that Monday.")
    return GridSheet(
        title=join_details(row.name, row.season.label),
        notes=(
            join_details(capitalise_first(format_slots(row.schedule.slots)), row.schedule.teacher),
            join_details(count, legend if teacher_list.weeks and not has_lesson_days else ""),
        ),
        columns=[column for column, _cells in columns],
        rows=list(zip(*(cells for _column, cells in columns), strict=True)),
        spare_row_count=_SPARE_LINE_COUNT,
        footnote=_("Yet to renew: {names}", names=", ".join(row.to_renew.values())) if row.to_renew else "",
    )


@document_language()
def write_timetable(
    target: Target, letterhead: Letterhead, classes: SeasonClasses, progress: Progress | None = None
) -> int:
    """Write the week's timetable, which names no pupil, and return the page count.

    Raises ``UserError`` if no class has a weekly lesson.
    """
    lessons = [(slot, row) for row in classes.running_rows for slot in row.schedule.slots]
    if not lessons:
        raise UserError(N_("No class has a day and a time yet. Enter them on the page “Classes”."))

    # Dates that all classes share are said once.
    dates = {format_class_dates(row.schedule) for _slot, row in lessons}
    common_dates = next(iter(dates)) if len(dates) == 1 else ""
    cells_by_weekday: defaultdict[int, list[GridCell]] = defaultdict(list)
    for slot, row in sorted(lessons, key=lambda lesson: (lesson[0].weekday, lesson[0].starts or time.min)):
        cells_by_weekday[slot.weekday].append(_build_lesson_cell(slot, row, with_dates=not common_dates))

    unplanned = ", ".join(row.name for row in classes.running_rows if not row.schedule.slots)
    sheet = GridSheet(
        title=_("Timetable {year}", year=classes.season.label),
        notes=(common_dates, _("Other classes: {names}", names=unplanned) if unplanned else ""),
        columns=[PdfColumn(title=capitalise_first(format_weekday_number(weekday))) for weekday in cells_by_weekday],
        rows=list(zip_longest(*cells_by_weekday.values(), fillvalue=GridCell())),
        size=10.0,
        fills_page=True,
    )
    return write_grid_sheets(target, letterhead, sheet.title, [sheet], progress=progress)


def _build_lesson_cell(slot: Slot, row: ClassRow, *, with_dates: bool) -> GridCell:
    hours = format_time_range(slot.starts, slot.ends) if slot.starts else ""
    dates = format_class_dates(row.schedule) if with_dates else ""
    return GridCell(join_texts(hours, slot.place, row.schedule.teacher, dates, separator="\n"), row.name)
