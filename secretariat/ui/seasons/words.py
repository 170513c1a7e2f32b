"""How a plan is said: its title, its rule, its headings, what its button will do."""

from __future__ import annotations

from datetime import date

from secretariat.base import formats
from secretariat.base.i18n import _, ngettext, pgettext
from secretariat.events.rules.kinds import plural_of
from secretariat.seasons.phrases import month_name, rank_words
from secretariat.seasons.rules.judging import LEFT_OUT, Line, Trouble
from secretariat.seasons.rules.plans import Way
from secretariat.ui.events.words import short_day, when_long
from secretariat.ui.seasons.plan import Plan

_SETTLED = {Trouble.MOVED: "calendar", Trouble.OTHER_ROOM: "door"}


def line_day(day: date) -> str:
    """« jeu. 9 sept. 2027 »."""
    return f"{short_day(day).split()[0]} {formats.day_month(day)} {day.year}"


def sign(line: Line) -> tuple[str, str]:
    """The pictogram and the colour of what is said of a line: settled by itself, to be thought about, or left out."""
    remark = line.remark
    if remark is None:
        return "", "text2"
    if line.completed:
        return "edit", "info"
    if remark.trouble in _SETTLED:
        return _SETTLED[remark.trouble], "info"
    return ("minus", "text2") if remark.trouble in LEFT_OUT and not line.is_ticked else ("alert", "warn")


def head(plan: Plan) -> tuple[str, str]:
    """The title, and the line below it."""
    model = plan.model
    if plan.way is not Way.SEASON and model is not None:
        places = ngettext("{count} place", "{count} places", model.capacity) if model.capacity else ""
        present = ngettext("{count} present", "{count} present", model.present_count) if model.present_count else ""
        parts = (when_long(model.starts, model.ends), ", ".join(filter(None, (model.place, places))), present)
        return _("Do “{title}” again", title=model.title), " · ".join(filter(None, parts))
    count, days = len(plan.lines), [line.wish.asked for line in plan.lines]
    title = _("Do the season {season} again", season=plan.season.after(-1).name)
    if plan.only:
        title = ngettext("Do {count} event again", "Do {count} events again", len(plan.only))
    if not days:
        return title, ""
    first, last = month_name(min(days)), month_name(max(days))
    months = pgettext("months", "from {first} to {last}", first=first, last=last)
    return title, ngettext(
        "{count} gathering, {months}, on the same day of the month",
        "{count} gatherings, {months}, on the same days of the month",
        count,
        months=_("in {month}", month=first) if first == last else months,
    )


def hint(plan: Plan) -> tuple[str, str, str]:
    """Why this is proposed: a pictogram, a tone and a sentence."""
    if not plan.lines:
        return "info", "", _("There is nothing to do again in the season {season}.", season=plan.season.name)
    wish = plan.lines[0].wish
    if plan.way is Way.ONCE:
        is_proposed = wish.chosen is None
        weekday = formats.weekday(wish.asked)
        return "info", "", _("The next {weekday} that is free.", weekday=weekday) if is_proposed else _("On your date.")
    if plan.way is Way.SERIES:
        if wish.habit.rank == plan.rank:
            return "info", "", _("Always on the {rank} this season: it goes on so.", rank=rank_words(plan.rank))
        return "info", "", _("One each month: untick those that you do not want.")
    watched = sum(line.id in plan.watched for line in plan.lines)
    planned = sum(line.id not in plan.watched and line.remark is not None for line in plan.lines)
    good = len(plan.lines) - watched - planned
    said = (
        ngettext("{count} falls well.", "{count} fall well.", good) if good else "",
        ngettext("{count} is planned already.", "{count} are planned already.", planned) if planned else "",
        ngettext("{count} is to be looked at.", "{count} are to be looked at.", watched) if watched else "",
    )
    return ("check", "ok", " ".join(filter(None, said))) if good else ("info", "", " ".join(filter(None, said)))


def headings(plan: Plan) -> dict[str, tuple[int, str]]:
    """The order and the words of the heading of each line of a season: what is to be looked at, then each kind."""
    groups: dict[str, list[Line]] = {"": []}
    for line in sorted(plan.lines, key=lambda line: line.wish.model.is_meeting):
        model = line.wish.model
        name = pgettext("events", "Bodies") if model.is_meeting else plural_of(model.sort, model.kind_name)
        groups.setdefault("" if line.id in plan.watched else name or model.kind_name, []).append(line)
    told: dict[str, tuple[int, str]] = {}
    for order, (name, lines) in enumerate(groups.items()):
        title = f"{name or _look()} · {len(lines)}{_rule(lines) if name else ''}"
        told |= {line.id: (order, title) for line in lines}
    return told


def _look() -> str:
    return pgettext("season", "To look at")


def _rule(lines: list[Line]) -> str:
    ranks = {line.wish.habit.rank for line in lines}
    if None in ranks:
        return ""
    rank = ranks.pop()
    return ", " + (_("each on its own day") if ranks or rank is None else _("on the {rank}", rank=rank_words(rank)))


def theme_title(plan: Plan) -> str:
    """The title of the column that is typed in: what all its titles begin with."""
    if plan.way is Way.SEASON:
        return pgettext("event", "Gathering")
    beginning = plan.lines[0].wish.habit.beginning if plan.lines else ""
    return f"{beginning}…" if beginning else _("Title")


def lacking(line: Line) -> str:
    """What stands where no theme was typed."""
    return _("theme to find") if line.wish.habit.has_theme or not line.wish.habit.beginning else _("no theme")


def verb(count: int, named: int = 0) -> str:
    """What the button does with some lines, of which ``named`` give its theme to a draft."""
    if 0 < named < count:
        return ngettext(
            "Create {count} event, name {named}", "Create {count} events, name {named}", count - named, named=named
        )
    if named:
        return ngettext("Name {count} event", "Name {count} events", named)
    if count > 1:
        return ngettext("Create {count} event", "Create {count} events", count)
    return _("Create the event") if count else _("Tick a date")


def promise(plan: Plan) -> str:
    """What creating does, and does not do."""
    drafts = sum(line.wish.lacks_theme for line in plan.ticked)
    left = (
        ngettext(
            "{count} has no theme: it stays “To prepare”.", "{count} have no theme: they stay “To prepare”.", drafts
        )
        if drafts
        else "",
        _("No video link is taken over.") if any(line.wish.model.is_online for line in plan.ticked) else "",
    )
    said = _("Place, seats, prices and text are taken over. Nobody is told.")
    return "\n".join(filter(None, (said, " ".join(filter(None, left)))))
