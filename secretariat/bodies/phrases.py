"""Time given without pay, in words."""

from __future__ import annotations

from secretariat.base.formats import date_text, duration, money, number
from secretariat.base.i18n import _, ngettext
from secretariat.bodies.rows import HoursRow, HoursYear
from secretariat.bodies.rules.worth import WAGE_KNOWN_UNTIL, Rate, days_of, total


def hours_text(minutes: int) -> str:
    """« 46 heures » in a sentence; « 2 h 30 » where there are minutes."""
    if minutes % 60:
        return duration(minutes)
    return ngettext("{figure} hour", "{figure} hours", minutes // 60, figure=number(minutes // 60))


def given_to(entry: HoursRow) -> str:
    """The body, the event and the task, those that are known; an event may bear the name of its body."""
    body = "" if entry.event.startswith(entry.body) else entry.body
    return " · ".join(part for part in (body, entry.event, entry.task) if part)


def rate_text(rate: Rate, currency: str) -> str:
    """« 12,31 € depuis le 1er juin 2026 (SMIC brut) »."""
    said = _("{amount} since {date}", amount=money(rate.amount, currency), date=date_text(rate.since))
    return said if rate.is_own else _("{rate} (gross minimum wage)", rate=said)


def figures_text(year: HoursYear) -> str:
    """The worth, the full-time equivalent, and the days that a member gives who gives any."""
    if not year.entries:
        return ""
    whole = total(year.entries)
    days = days_of(whole.minutes, len(year.sums))
    said = (
        _("Worth {amount}", amount=money(whole.worth, year.currency)) if whole.worth else "",
        _("{figure} full-time equivalent", figure=number(whole.fte)),
        ngettext(
            "{figure} day of 7 hours by member who gave time",
            "{figure} days of 7 hours by member who gave time",
            int(days),
            figure=number(days),
        ),
    )
    return " · ".join(filter(None, said))


def rates_remark(year: HoursYear) -> str:
    """What keeps the worth from being sure, if anything does."""
    if unvalued := total(year.entries).unvalued_minutes:
        return _("No hourly rate is known for {time}: this time is counted, and not valued.", time=duration(unvalued))
    if any(each.rate and not each.rate.is_own and each.given_on > WAGE_KNOWN_UNTIL for each in year.entries):
        return _(
            "The minimum wage is that of {date}, the last that the program knows: check it.",
            date=date_text(WAGE_KNOWN_UNTIL),
        )
    return ""
