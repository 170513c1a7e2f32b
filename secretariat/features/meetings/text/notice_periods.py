"""Word the notice period of a meeting and the deadline for its convocations."""

from __future__ import annotations

from datetime import date

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_date, format_long_date
from secretariat.features.association.rules import (
    Statutes,
)
from secretariat.features.meetings.rows import MeetingDetail
from secretariat.features.meetings.rules.convocation import ConvocationDeadline
from secretariat.features.meetings.text.meeting_phrases import format_article, translate_small_number


def format_sending_title(deadline: ConvocationDeadline) -> str:
    """Format the convocation deadline as a headline, e.g. « À envoyer aujourd’hui au plus tard »."""
    if deadline.is_advised:
        day = format_long_date(deadline.last_on)
        return _("Send as soon as possible") if deadline.is_late else _("Recommended: send by {date}", date=day)
    if deadline.is_late:
        return _("The notice period can no longer be met")
    if deadline.days_left == 0:
        return _("Send today at the latest")
    if deadline.days_left == 1:
        return _("Send tomorrow at the latest")
    return _("Send by {date}", date=format_long_date(deadline.last_on))


def format_notice_warning(meeting: MeetingDetail) -> str:
    """Warn that a meeting was convened later than its statutes require, or than is advised; else return ""."""
    sent_on = meeting.last_sent_on or meeting.convened_on
    if sent_on is None or not meeting.shows_deadline:
        return ""

    deadline = meeting.sending
    if not deadline.is_advised:
        if sent_on <= deadline.last_on:
            return ""
        return _(
            "Convened on {date}, after the deadline of {last}",
            date=format_date(sent_on),
            last=format_date(deadline.last_on),
        )

    days = (meeting.held_on - sent_on).days
    if days >= deadline.notice_days:
        return ""
    if days < 0:
        return _("Convocation sent after the meeting")
    if days == 0:
        return _("Convened on the day itself; {advised} days are recommended", advised=deadline.notice_days)
    return ngettext(
        "Convened {count} day before; {advised} days are recommended",
        "Convened {count} days before; {advised} days are recommended",
        days,
        advised=deadline.notice_days,
    )


def format_notice_period(deadline: ConvocationDeadline) -> str:
    """Format the notice period of a convocation, e.g. « quinze jours francs » or « un mois »."""
    if deadline.months:
        return ngettext(
            "{count} month", "{count} months", deadline.months, shown=translate_small_number(deadline.months)
        )
    return format_day_count(deadline.notice_days, is_clear=deadline.is_clear and not deadline.is_advised)


def format_day_count(count: int, *, is_clear: bool = False) -> str:
    """Spell out a number of days or clear days, e.g. « quinze jours francs »."""
    if is_clear:
        return ngettext("{count} clear day", "{count} clear days", count, shown=translate_small_number(count))
    return ngettext("{count} day", "{count} days", count, shown=translate_small_number(count))


def append_safety_day(days: str, is_cautious: bool) -> str:
    """Append « and one day to be safe » to a period if the program adds a day to the statutes'."""
    return _("{days} (and one day to be safe)", days=days) if is_cautious else days


def format_sending_deadline(deadline: ConvocationDeadline, held_on: date) -> str:
    """State the last date for sending convocations, with a warning if it has passed.

    Example: « Le délai est de quinze jours francs avant le 17 juin. La date limite d’envoi est le mardi 1er juin. »
    """
    required_notice = format_notice_period(deadline)
    if deadline.is_advised:
        return _(
            "No notice period is recorded. The law requires reasonable notice, such as {days}.", days=required_notice
        )

    text = _(
        "The notice period is {days} before {meeting_day}. The sending deadline is {last_day}.",
        days=append_safety_day(required_notice, deadline.is_cautious),
        meeting_day=_format_without_year(held_on),
        last_day=_format_without_year(deadline.last_on, with_weekday=True),
    )
    if not deadline.is_late:
        return text

    actual_notice = ngettext("{count} day", "{count} days", deadline.notice_given)
    if deadline.article:
        warning = _(
            "If you send the convocation today, the notice will be {given}, but {article} requires {asked}.",
            given=actual_notice,
            article=format_article(deadline.article),
            asked=required_notice,
        )
    else:
        warning = _(
            "If you send the convocation today, the notice will be {given}, but the statutes require {asked}.",
            given=actual_notice,
            asked=required_notice,
        )
    return f"{text} {warning}"


def explain_sending_deadline(deadline: ConvocationDeadline, held_on: date) -> tuple[str, ...]:
    """Explain step by step how the last date for sending convocations is computed (AG-8)."""
    steps = [_("The meeting is on {date}.", date=format_long_date(held_on))]
    if deadline.is_advised:
        steps.append(format_sending_deadline(deadline, held_on))
    if deadline.months:
        months = format_notice_period(deadline)
        steps.append(
            _("The notice period is {months}, that is {count} days.", months=months, count=deadline.notice_days)
        )

    if deadline.is_cautious:
        days = format_day_count(deadline.notice_days)
        steps.append(
            _("To be safe, the program counts {days} excluding the sending day and the meeting day.", days=days)
        )
    elif deadline.is_clear:
        steps.append(
            ngettext(
                "One clear day is required. The sending day and the meeting day do not count.",
                "{count} clear days are required. The sending day and the meeting day do not count.",
                deadline.notice_days,
            )
        )
    else:
        steps.append(
            ngettext(
                "One calendar day is required. The meeting day counts, but not the sending day.",
                "{count} calendar days are required. The meeting day counts, but not the sending day.",
                deadline.notice_days,
            )
        )

    steps.append(_("The sending deadline is therefore {date}.", date=format_long_date(deadline.raw_on)))
    if deadline.last_on != deadline.raw_on:
        steps.append(
            _(
                "This is not a working day, so the deadline is brought forward to {date}.",
                date=format_long_date(deadline.last_on),
            )
        )
    return tuple(steps)


def format_second_meeting_delay(statutes: Statutes) -> str:
    """Format the minimum delay between a failed quorum and the second meeting, if any (AG-11)."""
    if statutes.second_gap_days:
        return format_day_count(statutes.second_gap_days, is_clear=statutes.specifies_clear_days)
    return ""


def _format_without_year(day: date, *, with_weekday: bool = False) -> str:
    text = format_long_date(day) if with_weekday else format_date(day)
    return text.removesuffix(f" {day.year}")
