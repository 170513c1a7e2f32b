"""Define the ``classes`` commands."""

from __future__ import annotations

from argparse import Namespace
from collections.abc import Sequence
from datetime import date
from typing import TYPE_CHECKING

from secretariat.cli.arguments import check_document_path, find_by_name, parse_positive_int, parse_year_argument
from secretariat.cli.command_context import CommandContext, add_command, add_command_group
from secretariat.cli.console import echo, echo_json, echo_json_rows, echo_table
from secretariat.core.date_parsing import DateTense, find_weekday, parse_date, parse_time
from secretariat.core.errors import NotFoundError, UserError
from secretariat.core.i18n import N_, _, ngettext, pgettext
from secretariat.core.locale_formatting import format_short_date
from secretariat.core.text_normalization import normalize
from secretariat.features.classes.commands import SaveSchedule
from secretariat.features.classes.rows import ClassRow, SeasonClasses
from secretariat.features.classes.rules import compute_middle_day
from secretariat.features.classes.text import format_class_dates, format_places_taken, format_stop
from secretariat.features.dues.rules.classes import Slot
from secretariat.features.dues.text.class_phrases import format_slots
from secretariat.features.members.cli import find_member_id
from secretariat.hookspecs.cli import Subparsers

if TYPE_CHECKING:
    from secretariat.features.classes.service import ClassService


def _get_service(context: CommandContext) -> ClassService:
    from secretariat.features.classes.service import ClassService  # « --help » loads no database

    return context.app.service(ClassService)


def add_commands(commands: Subparsers) -> None:
    classes = add_command_group(commands, "classes", _("classes, their schedules and their pupils"))
    listing = add_command(classes, "list", print_classes, _("list the classes"), has_json=True)

    schedule = add_command(
        classes, "schedule", set_schedule, _("change a class’s schedule; an empty value removes the former one")
    )
    schedule.add_argument("name", metavar=_("CLASS"))
    slot_help = _("a weekly lesson, such as “Wednesday 14:00-15:30 Gym”; repeat it for each")
    schedule.add_argument("--slot", action="append", metavar=_("LESSON"), help=slot_help)
    schedule.add_argument("--first-day", metavar="DATE")
    schedule.add_argument("--last-day", metavar="DATE")
    schedule.add_argument("--teacher", metavar=_("NAME"))
    schedule.add_argument("--places", type=lambda text: parse_positive_int(text) if text else 0, metavar="N")

    lists = add_command(classes, "print", write_lists, _("write the teachers’ lists to a PDF"))
    timetable = add_command(classes, "timetable", write_week, _("write the week’s timetable to a PDF"))
    for parser in (lists, timetable):
        parser.add_argument("file", metavar="TARGET.pdf")
    lists.add_argument("names", nargs="*", metavar=_("CLASS"))
    lists.add_argument("--field", metavar=_("NAME"), help=_("add a column with “Notes” or a custom field"))

    waiting = add_command(classes, "waiting", edit_waiting_lists, _("show or change the waiting lists"), has_json=True)
    waiting.add_argument("name", nargs="?", metavar=_("CLASS"))
    change = waiting.add_mutually_exclusive_group()
    change.add_argument("--add", metavar=_("MEMBER"), help=_("put a member on the list of this class"))
    change.add_argument("--remove", metavar=_("MEMBER"), help=_("take a member off the list of this class"))

    for parser in (listing, schedule, lists, timetable, waiting):
        parser.add_argument("--year", type=parse_year_argument, metavar="Y")


def find_class(classes: SeasonClasses, name: str) -> ClassRow:
    """Return the class with a name, whatever its case and accents. Raises ``NotFoundError``."""
    if row := find_by_name(classes.rows, name):
        return row
    raise NotFoundError(N_("There is no class “{name}” in {year}."), name=name, year=classes.season.label)


def print_classes(context: CommandContext, arguments: Namespace) -> None:
    classes = _get_service(context).classes(arguments.year)
    if arguments.json:
        echo_json([_build_json_class(row) for row in classes.rows])
    elif classes.rows:
        _print_table(classes.rows)
    else:
        echo(_("There are no classes in {year}.", year=classes.season.label))


def _build_json_class(row: ClassRow) -> dict[str, object]:
    return {
        "name": row.name,
        "slots": [
            {"weekday": slot.weekday + 1, "starts": slot.starts, "ends": slot.ends, "place": slot.place}
            for slot in row.schedule.slots
        ],
        "first_day": row.schedule.starts_on,
        "last_day": row.schedule.ends_on,
        "stopped_on": row.stopped_on,
        "teacher": row.schedule.teacher,
        "places": row.schedule.capacity,
        "pupils": list(row.pupils.values()),
        "to_renew": list(row.to_renew.values()),
    }


def _print_table(rows: Sequence[ClassRow]) -> None:
    echo_table(
        (_("Class"), _("Schedule"), _("Dates"), _("Teacher"), _("Pupils"), pgettext("pupils", "To renew")),
        [
            (
                row.name,
                format_slots(row.schedule.slots),
                format_stop(row) or format_class_dates(row.schedule),
                row.schedule.teacher,
                format_places_taken(row),
                str(len(row.to_renew)),
            )
            for row in rows
        ],
    )


def set_schedule(context: CommandContext, arguments: Namespace) -> None:
    """Change the parts of a class's schedule that the options name, and print the class."""
    service = _get_service(context)
    row = find_class(service.classes(arguments.year), arguments.name)
    former = row.schedule

    def read_day(text: str | None, former_day: date | None) -> date | None:
        if text is None:
            return former_day
        return parse_date(text, DateTense.EITHER, compute_middle_day(row.season)) if text else None

    command = SaveSchedule(
        activity_id=row.id,
        year=row.season.year,
        slots=former.slots if arguments.slot is None else tuple(map(_parse_slot, filter(None, arguments.slot))),
        starts_on=read_day(arguments.first_day, former.starts_on),
        ends_on=read_day(arguments.last_day, former.ends_on),
        teacher=former.teacher if arguments.teacher is None else arguments.teacher,
        capacity=former.capacity if arguments.places is None else arguments.places or None,
        over=former,
    )
    service.save_schedule(command)
    _print_table([find_class(service.classes(arguments.year), row.name)])


def _parse_slot(text: str) -> Slot:
    """Parse a weekday, then perhaps its hours without spaces, then perhaps a place. Raises ``UserError``."""
    day, _space, rest = text.strip().partition(" ")
    weekday = find_weekday(day)
    if weekday is None:
        raise UserError(N_("“{text}” is not a lesson. Write for example “Wednesday 14:00-15:30 Gym”."), text=text)

    hours, _space, place = rest.strip().partition(" ")
    if not hours[:1].isdigit():
        return Slot(weekday=weekday, place=rest)
    starts, _dash, ends = hours.partition("-")
    return Slot(weekday=weekday, starts=parse_time(starts), ends=parse_time(ends) if ends else None, place=place)


def edit_waiting_lists(context: CommandContext, arguments: Namespace) -> None:
    """Add or remove a member if asked, then print the waiting list of a class, or all lists. Raises ``UserError``."""
    app = context.app
    row = find_class(_get_service(context).classes(arguments.year), arguments.name) if arguments.name else None
    if number := arguments.add or arguments.remove:
        if row is None:
            raise UserError(N_("Give the name of the class."))
        party_id = find_member_id(app, number)
        wait_ids = {wait.party_id: wait.id for wait in row.waiting}
        if arguments.add:
            app.dues.add_to_waiting_list(party_id, row.id, row.season.year)
        elif party_id in wait_ids:
            app.dues.remove_from_waiting_list(wait_ids[party_id])
        else:
            raise NotFoundError(N_("{name} is not on this waiting list."), name=number)

    waits = [wait for wait in app.dues.waiting_pupils(arguments.year) if row is None or wait.activity_id == row.id]
    if arguments.json:
        echo_json_rows(waits, "class=class_name rank name since")
    elif waits:
        lines = [(wait.class_name, str(wait.rank), wait.name, format_short_date(wait.since)) for wait in waits]
        echo_table((_("Class"), _("No."), _("Name"), _("Waiting since")), lines)
    else:
        echo(_("Nobody is waiting."))


def write_lists(context: CommandContext, arguments: Namespace) -> None:
    from secretariat.features.classes.documents import write_teacher_lists

    path = check_document_path(arguments.file, ending=".pdf")
    service = _get_service(context)
    classes = service.classes(arguments.year)
    activity_ids = [find_class(classes, name).id for name in arguments.names]

    keys = {normalize(title): key for key, title in service.detail_titles().items()}
    if arguments.field and normalize(arguments.field) not in keys:
        raise NotFoundError(N_("There is no field “{name}”."), name=arguments.field)
    lists = service.teacher_lists(arguments.year, activity_ids, keys.get(normalize(arguments.field or ""), ""))
    _report(arguments.file, write_teacher_lists(path, context.app.association.letterhead(), lists))


def write_week(context: CommandContext, arguments: Namespace) -> None:
    from secretariat.features.classes.documents import write_timetable

    path = check_document_path(arguments.file, ending=".pdf")
    classes = _get_service(context).classes(arguments.year)
    _report(arguments.file, write_timetable(path, context.app.association.letterhead(), classes))


def _report(file: str, page_count: int) -> None:
    pages = ngettext("{count} page", "{count} pages", page_count)
    echo(f"{file} ({pages})")
