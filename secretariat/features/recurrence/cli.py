"""Define ``events copy``, which repeats events once, monthly or for a whole season."""

from __future__ import annotations

from dataclasses import replace
from datetime import date
from typing import TYPE_CHECKING, Any

from secretariat.cli.command_context import CommandContext, add_command, parse_positive_int, parse_year_argument
from secretariat.cli.console import ConsoleProgress, echo, echo_json, echo_table
from secretariat.core.date_parsing_and_holidays import DateTense, parse_date, parse_time
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import format_short_date, format_time

if TYPE_CHECKING:
    from secretariat.features.recurrence.rules.date_conflicts import PlannedOccurrence


def add_copy_command(events: Any) -> None:
    """Register ``copy`` under ``events``."""
    copy = add_command(events, "copy", copy_events, _("do again one event, a series or a whole season"), has_json=True)
    copy.add_argument(
        "events",
        nargs="*",
        type=parse_positive_int,
        metavar="NUMBER",
        help=_("as “events list” gives it; none: the whole season"),
    )
    exclusive_group = copy.add_mutually_exclusive_group()
    exclusive_group.add_argument("--on", metavar="DATE", help=_("on this day, and not on the next one that is free"))
    exclusive_group.add_argument(
        "--monthly", action="store_true", help=_("each month of a season, on the same day of the month")
    )
    exclusive_group.add_argument(
        "--season", type=parse_year_argument, metavar="Y", help=_("in the season that begins in this year")
    )
    copy.add_argument("--at", metavar="HOUR")
    copy.add_argument("--theme", action="append", default=[], help=_("once for each date that lacks one, in order"))
    copy.add_argument("--dry-run", action="store_true", help=_("say what would be made, and make nothing"))


def copy_events(context: CommandContext, arguments: Any) -> None:
    """Create copies of events on new dates and print them; ``--dry-run`` only prints."""
    from secretariat.features.recurrence.commands import RepeatOccasions, build_occasion_copy
    from secretariat.features.recurrence.text import summarize_date_issue

    lines = _assign_themes(_plan_copies(context, arguments), arguments.theme)
    selected_ids = {line.id for line in lines if line.is_ticked}
    if selected_ids and not arguments.dry_run:
        selected_ids -= {
            *context.app.recurrence.repeat(RepeatOccasions.from_lines(lines), ConsoleProgress()).conflicting_ids
        }
    copies = [(line, build_occasion_copy(line)) for line in lines]
    if arguments.json:
        echo_json(
            [
                {
                    "date": line.day,
                    "hour": copy.hour,
                    "title": copy.title,
                    "place": line.occasion.place,
                    "is_made": line.id in selected_ids,
                    "is_draft": copy.is_draft,
                    "remarks": [remark.trouble for remark in line.remarks],
                }
                for line, copy in copies
            ]
        )
        return
    echo_table(
        ("", _("Date"), _("Hour"), _("Title"), _("That day")),
        [
            (
                "+" if line.id in selected_ids else "",
                format_short_date(line.day),
                format_time(copy.hour),
                copy.title,
                summarize_date_issue(line),
            )
            for line, copy in copies
        ],
    )
    if arguments.dry_run:
        echo(ngettext("{count} event would be created.", "{count} events would be created.", len(selected_ids)))
    else:
        echo(
            ngettext(
                "{count} event created. Nobody is told.", "{count} events created. Nobody is told.", len(selected_ids)
            )
        )


def _plan_copies(context: CommandContext, arguments: Any) -> tuple[PlannedOccurrence, ...]:
    from secretariat.features.recurrence.rules import NthWeekday, Season, date_proposals
    from secretariat.features.recurrence.rules.date_conflicts import schedule_occurrences
    from secretariat.features.recurrence.rules.monthly_pattern_detection import EVENT_KEY_PREFIX

    planning_context, models = context.app.recurrence.load_context(
        [f"{EVENT_KEY_PREFIX}:{number}" for number in dict.fromkeys(arguments.events)]
    )
    calendar = planning_context.calendar
    if len(models) == 1 and not arguments.season:
        (model,) = models
        hour = parse_time(arguments.at) if arguments.at else model.starts.time()
        if not arguments.monthly:
            day = parse_date(arguments.on, DateTense.COMING, calendar.today) if arguments.on else None
            return schedule_occurrences(
                [date_proposals.propose_single_copy(planning_context, model, hour, day)], planning_context
            )
        rank = date_proposals.find_recurrence_pattern(planning_context, model).rank or NthWeekday.from_date(model.day)
        return schedule_occurrences(
            date_proposals.propose_monthly_series(
                planning_context, model, date_proposals.suggest_series_season(planning_context, model, rank), rank, hour
            ),
            planning_context,
        )
    if arguments.on or arguments.monthly or arguments.at:
        raise UserError(N_("--on, --monthly and --at are for one event: give its number."))
    season = date_proposals.suggest_season(planning_context, calendar.today, models)
    if arguments.season:
        season = Season(date(arguments.season, calendar.first_month, 1))
    planned_copies = date_proposals.propose_season(planning_context, season, models)
    if not planned_copies:
        raise UserError(N_("There is nothing to do again in the season {season}."), season=season.name)
    return tuple(sorted(schedule_occurrences(planned_copies, planning_context), key=lambda line: line.day))


def _assign_themes(lines: tuple[PlannedOccurrence, ...], themes: list[str]) -> list[PlannedOccurrence]:
    """Give the themes, in order, to the selected copies that lack one.

    A single copy keeps the original's theme unless another is given.
    """
    unthemed_ids = [line.id for line in lines if len(lines) == 1 or (line.is_ticked and line.request.lacks_theme)]
    if len(themes) > len(unthemed_ids):
        raise UserError(N_("More themes than dates that lack one: {count} at most."), count=len(unthemed_ids))
    theme_by_id = dict(zip(unthemed_ids, themes, strict=False))
    return [
        replace(line, request=replace(line.request, theme=theme_by_id.get(line.id, line.request.theme)))
        for line in lines
    ]
