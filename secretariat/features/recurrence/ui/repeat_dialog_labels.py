"""Format the texts of the repeat dialog: title, hint, group headings and button label."""

from __future__ import annotations

from datetime import date

from secretariat.core import locale_formatting
from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.features.events.rules.kind_keys_and_labels import format_kind_plural
from secretariat.features.events.ui.event_text import format_long_schedule, format_short_day
from secretariat.features.recurrence.rules.date_conflicts import EXCLUDING_ISSUES, PlannedOccurrence, SchedulingIssue
from secretariat.features.recurrence.rules.date_proposals import RepeatMode
from secretariat.features.recurrence.text import format_month_name, format_nth_weekday
from secretariat.features.recurrence.ui.repeat_dialog_state import RecurrencePlan

_RESOLVED_ISSUE_ICONS = {SchedulingIssue.MOVED: "calendar", SchedulingIssue.OTHER_ROOM: "door"}


def format_planned_date(day: date) -> str:
    """Format a date like « jeu. 9 sept. 2027 »."""
    return f"{format_short_day(day).split()[0]} {locale_formatting.format_short_day_month(day)} {day.year}"


def get_remark_icon(line: PlannedOccurrence) -> tuple[str, str]:
    """Return the (icon, colour token) of a line's remark: resolved, needing attention, or excluded."""
    remark = line.remark
    if remark is None:
        return "", "text2"
    if line.draft_to_complete:
        return "edit", "info"
    if remark.trouble in _RESOLVED_ISSUE_ICONS:
        return _RESOLVED_ISSUE_ICONS[remark.trouble], "info"
    return ("minus", "text2") if remark.trouble in EXCLUDING_ISSUES and not line.is_ticked else ("alert", "warn")


def format_plan_heading(plan: RecurrencePlan) -> tuple[str, str]:
    """Return the (title, subtitle) of the repeat dialog."""
    model = plan.model
    if plan.mode is not RepeatMode.SEASON and model is not None:
        seats = ngettext("{count} place", "{count} places", model.capacity) if model.capacity else ""
        present = ngettext("{count} present", "{count} present", model.present_count) if model.present_count else ""
        parts = (format_long_schedule(model.starts, model.ends), ", ".join(filter(None, (model.place, seats))), present)
        return _("Do “{title}” again", title=model.title), " · ".join(filter(None, parts))
    count, days = len(plan.lines), [line.request.asked for line in plan.lines]
    title = _("Do the season {season} again", season=plan.season.shift(-1).name)
    if plan.only:
        title = ngettext("Do {count} event again", "Do {count} events again", len(plan.only))
    if not days:
        return title, ""
    first, last = format_month_name(min(days)), format_month_name(max(days))
    months = pgettext("months", "from {first} to {last}", first=first, last=last)
    return title, ngettext(
        "{count} gathering, {months}, on the same day of the month",
        "{count} gatherings, {months}, on the same days of the month",
        count,
        months=_("in {month}", month=first) if first == last else months,
    )


def format_plan_hint(plan: RecurrencePlan) -> tuple[str, str, str]:
    """Return the (icon, tone, sentence) that explains why these dates are proposed."""
    if not plan.lines:
        return "info", "", _("There is nothing to do again in the season {season}.", season=plan.season.name)
    request = plan.lines[0].request
    if plan.mode is RepeatMode.ONCE:
        is_proposed = request.chosen_date is None
        weekday = locale_formatting.format_weekday(request.asked)
        return "info", "", _("The next {weekday} that is free.", weekday=weekday) if is_proposed else _("On your date.")
    if plan.mode is RepeatMode.SERIES:
        if request.pattern.rank == plan.rank:
            return "info", "", _("Always on the {rank} this season: it goes on so.", rank=format_nth_weekday(plan.rank))
        return "info", "", _("One each month: untick those that you do not want.")
    flagged = sum(line.id in plan.flagged_ids for line in plan.lines)
    planned = sum(line.id not in plan.flagged_ids and line.remark is not None for line in plan.lines)
    good = len(plan.lines) - flagged - planned
    sentences = (
        ngettext("{count} falls well.", "{count} fall well.", good) if good else "",
        ngettext("{count} is planned already.", "{count} are planned already.", planned) if planned else "",
        ngettext("{count} is to be looked at.", "{count} are to be looked at.", flagged) if flagged else "",
    )
    return (
        ("check", "ok", " ".join(filter(None, sentences))) if good else ("info", "", " ".join(filter(None, sentences)))
    )


def build_group_headings(plan: RecurrencePlan) -> dict[str, tuple[int, str]]:
    """Return each line's (sort order, heading) by id: lines to review first, then one group per kind."""
    groups: dict[str, list[PlannedOccurrence]] = {"": []}
    for line in sorted(plan.lines, key=lambda line: line.request.model.is_meeting):
        model = line.request.model
        name = pgettext("events", "Bodies") if model.is_meeting else format_kind_plural(model.sort, model.kind_name)
        groups.setdefault("" if line.id in plan.flagged_ids else name or model.kind_name, []).append(line)
    heading_by_id: dict[str, tuple[int, str]] = {}
    for order, (name, lines) in enumerate(groups.items()):
        title = f"{name or _get_review_heading()} · {len(lines)}{_format_rule_suffix(lines) if name else ''}"
        heading_by_id |= {line.id: (order, title) for line in lines}
    return heading_by_id


def _get_review_heading() -> str:
    return pgettext("season", "To look at")


def _format_rule_suffix(lines: list[PlannedOccurrence]) -> str:
    ranks = {line.request.pattern.rank for line in lines}
    if None in ranks:
        return ""
    rank = ranks.pop()
    return ", " + (
        _("each on its own day") if ranks or rank is None else _("on the {rank}", rank=format_nth_weekday(rank))
    )


def format_theme_column_title(plan: RecurrencePlan) -> str:
    """Return the heading of the theme column, which is the common title prefix if there is one."""
    if plan.mode is RepeatMode.SEASON:
        return pgettext("event", "Gathering")
    prefix = plan.lines[0].request.pattern.prefix if plan.lines else ""
    return f"{prefix}…" if prefix else _("Title")


def format_theme_placeholder(line: PlannedOccurrence) -> str:
    """Return the placeholder text for a line without a theme."""
    return _("theme to find") if line.request.pattern.has_theme or not line.request.pattern.prefix else _("no theme")


def format_create_label(count: int, named: int = 0) -> str:
    """Return the main button's label for ``count`` lines, of which ``named`` only complete a draft."""
    if 0 < named < count:
        return ngettext(
            "Create {count} event, name {named}", "Create {count} events, name {named}", count - named, named=named
        )
    if named:
        return ngettext("Name {count} event", "Name {count} events", named)
    if count > 1:
        return ngettext("Create {count} event", "Create {count} events", count)
    return _("Create the event") if count else _("Tick a date")


def format_copy_summary(plan: RecurrencePlan) -> str:
    """Describe which details are copied, and warn about missing themes and video links."""
    drafts = sum(line.request.lacks_theme for line in plan.ticked)
    warnings = (
        ngettext(
            "{count} has no theme: it stays “To prepare”.", "{count} have no theme: they stay “To prepare”.", drafts
        )
        if drafts
        else "",
        _("No video link is taken over.") if any(line.request.model.is_online for line in plan.ticked) else "",
    )
    summary = _("Place, seats, prices and text are taken over. Nobody is told.")
    return "\n".join(filter(None, (summary, " ".join(filter(None, warnings)))))
