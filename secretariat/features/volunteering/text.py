"""Format volunteer hours, their rates and their value."""

from __future__ import annotations

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_date, format_duration, format_money, format_number, join_details
from secretariat.features.volunteering.rows import AnnualVolunteerHours, HoursRow
from secretariat.features.volunteering.rules import (
    WAGE_KNOWN_UNTIL,
    VolunteerRate,
    minutes_to_workdays,
    sum_volunteer_hours,
)


def format_hours_purpose(entry: HoursRow) -> str:
    """Join an entry's committee, event and task, omitting the committee if the event's title starts with it."""
    body = "" if entry.event.startswith(entry.body) else entry.body
    return join_details(body, entry.event, entry.task)


def format_hourly_rate(rate: VolunteerRate, currency: str) -> str:
    """Describe an hourly rate, e.g. « 12,31 € depuis le 1er juin 2026 (SMIC brut) »."""
    text = _("{amount} since {date}", amount=format_money(rate.amount, currency), date=format_date(rate.since))
    return text if rate.is_own else _("{rate} (gross minimum wage)", rate=text)


def format_hours_summary(year: AnnualVolunteerHours) -> str:
    """Summarise a year's volunteer hours: value, full-time equivalent and days per volunteering member."""
    if not year.entries:
        return ""

    totals = sum_volunteer_hours(year.entries)
    days = minutes_to_workdays(totals.minutes, len(year.sums))
    parts = (
        _("Value: {amount}", amount=format_money(totals.worth, year.currency)) if totals.worth else "",
        _("{figure} full-time equivalent", figure=format_number(totals.fte)),
        ngettext(
            "{figure} day of 7 hours per volunteering member",
            "{figure} days of 7 hours per volunteering member",
            int(days),
            figure=format_number(days),
        ),
    )
    return join_details(*parts)


def format_rate_warning(year: AnnualVolunteerHours) -> str:
    """Return a warning if some hours have no rate or use a possibly outdated minimum wage; else empty."""
    if unvalued := sum_volunteer_hours(year.entries).unvalued_minutes:
        return _(
            "No hourly rate applies to {time}, so this time is counted but not valued.", time=format_duration(unvalued)
        )
    if any(entry.rate and not entry.rate.is_own and entry.given_on > WAGE_KNOWN_UNTIL for entry in year.entries):
        return _(
            "The minimum wage used is that of {date}. Check whether it has changed.",
            date=format_date(WAGE_KNOWN_UNTIL),
        )
    return ""


def get_time_title() -> str:
    """Return the title of a duration in a table or a form."""
    return pgettext("hours", "Time")
