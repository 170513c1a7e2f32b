"""The command that does events again: on one date, each month of a season, or a whole season."""

from __future__ import annotations

from dataclasses import replace
from datetime import date
from typing import TYPE_CHECKING, Any

from secretariat.base.dates import Tense, parse_date, parse_time
from secretariat.base.errors import Refusal
from secretariat.base.formats import short_date, time_text
from secretariat.base.i18n import N_, _, ngettext
from secretariat.cli.console import ConsoleProgress, say, say_json, say_table
from secretariat.cli.context import CommandContext, calendar_year, command, whole_number

if TYPE_CHECKING:
    from secretariat.seasons.rules.judging import Line


def add_command(events: Any) -> None:
    """Declare ``copy`` among the commands on events."""
    copy = command(events, "copy", copy_events, _("do again one event, a series or a whole season"), has_json=True)
    copy.add_argument(
        "events",
        nargs="*",
        type=whole_number,
        metavar="NUMBER",
        help=_("as “events list” gives it; none: the whole season"),
    )
    way = copy.add_mutually_exclusive_group()
    way.add_argument("--on", metavar="DATE", help=_("on this day, and not on the next one that is free"))
    way.add_argument("--monthly", action="store_true", help=_("each month of a season, on the same day of the month"))
    way.add_argument("--season", type=calendar_year, metavar="Y", help=_("in the season that begins in this year"))
    copy.add_argument("--at", metavar="HOUR")
    copy.add_argument("--theme", action="append", default=[], help=_("once for each date that lacks one, in order"))
    copy.add_argument("--dry-run", action="store_true", help=_("say what would be made, and make nothing"))


def copy_events(context: CommandContext, arguments: Any) -> None:
    """``events copy``."""
    from secretariat.seasons.commands import Repeat, copy_of
    from secretariat.seasons.phrases import in_short

    lines = _themed(_lines(context, arguments), arguments.theme)
    ticked = {line.id for line in lines if line.is_ticked}
    if ticked and not arguments.dry_run:
        ticked -= {*context.app.seasons.repeat(Repeat.of(lines), ConsoleProgress()).overtaken}
    told = [(line, copy_of(line)) for line in lines]
    if arguments.json:
        say_json(
            [
                {
                    "date": line.day,
                    "hour": copy.hour,
                    "title": copy.title,
                    "place": line.occasion.place,
                    "is_made": line.id in ticked,
                    "is_draft": copy.is_draft,
                    "remarks": [each.trouble for each in line.remarks],
                }
                for line, copy in told
            ]
        )
        return
    say_table(
        ("", _("Date"), _("Hour"), _("Title"), _("That day")),
        [
            ("+" if line.id in ticked else "", short_date(line.day), time_text(copy.hour), copy.title, in_short(line))
            for line, copy in told
        ],
    )
    if arguments.dry_run:
        say(ngettext("{count} event would be created.", "{count} events would be created.", len(ticked)))
    else:
        say(ngettext("{count} event created. Nobody is told.", "{count} events created. Nobody is told.", len(ticked)))


def _lines(context: CommandContext, arguments: Any) -> tuple[Line, ...]:
    from secretariat.seasons.rules import Rank, Season, plans
    from secretariat.seasons.rules.judging import judge
    from secretariat.seasons.rules.occasions import EVENT

    ground, models = context.app.seasons.ground([f"{EVENT}:{number}" for number in dict.fromkeys(arguments.events)])
    calendar = ground.calendar
    if len(models) == 1 and not arguments.season:
        (model,) = models
        hour = parse_time(arguments.at) if arguments.at else model.starts.time()
        if not arguments.monthly:
            day = parse_date(arguments.on, Tense.COMING, calendar.today) if arguments.on else None
            return judge([plans.once(ground, model, hour, day)], ground)
        rank = plans.habit_of(ground, model).rank or Rank.of(model.day)
        return judge(plans.series(ground, model, plans.season_of_series(ground, model, rank), rank, hour), ground)
    if arguments.on or arguments.monthly or arguments.at:
        raise Refusal(N_("--on, --monthly and --at are for one event: give its number."))
    season = plans.season_to_plan(ground, calendar.today, models)
    if arguments.season:
        season = Season(date(arguments.season, calendar.first_month, 1))
    wishes = plans.whole_season(ground, season, models)
    if not wishes:
        raise Refusal(N_("There is nothing to do again in the season {season}."), season=season.name)
    return tuple(sorted(judge(wishes, ground), key=lambda line: line.day))


def _themed(lines: tuple[Line, ...], themes: list[str]) -> list[Line]:
    """One date has the theme of its model, unless it is given another."""
    lacking = [line.id for line in lines if len(lines) == 1 or (line.is_ticked and line.wish.lacks_theme)]
    if len(themes) > len(lacking):
        raise Refusal(N_("More themes than dates that lack one: {count} at most."), count=len(lacking))
    given = dict(zip(lacking, themes, strict=False))
    return [replace(line, wish=replace(line.wish, theme=given.get(line.id, line.wish.theme))) for line in lines]
