"""The retro-planning in sentences: what each day is, how it was found, and what it means to be late."""

from __future__ import annotations

from datetime import date

from secretariat.base.fields import made_from
from secretariat.base.formats import date_text, day_month, long_date
from secretariat.base.i18n import N_, _, ngettext
from secretariat.meetings.phrases import article_text, capitalised, sending_steps, with_caution
from secretariat.meetings.preparing.rows import SecondCall
from secretariat.meetings.preparing.rules import Deadline, Standing, Step
from secretariat.meetings.rules import SendingLimit

_STANDINGS = {
    Standing.DONE: N_("completed"),
    Standing.LATE: N_("late"),
    Standing.TODAY: N_("today"),
    Standing.COMING: N_("to come"),
    Standing.CLOSED: N_("closed"),
}


def step_text(deadline: Deadline) -> str:
    """« Dernier jour d’envoi »."""
    return _(deadline.step.label)


def standing_text(deadline: Deadline) -> str:
    """« dans 12 jours », « aujourd’hui », « en retard de 3 jours », « fait », « clos »."""
    if deadline.standing is Standing.COMING:
        return ngettext("in {count} day", "in {count} days", deadline.days_left)
    if deadline.standing is Standing.LATE and deadline.is_advisory:
        return _("past")
    if deadline.standing is Standing.LATE:
        return ngettext("{count} day late", "{count} days late", -deadline.days_left)
    return _(_STANDINGS[deadline.standing])


def late_sentence(deadline: Deadline) -> str:
    """« Trop tard : le préavis serait de 13 jours, l’article 9 en demande 15. »; empty while the rule is kept."""
    if not deadline.breaks_rule:
        return ""
    if deadline.step is Step.CANDIDACIES:
        return _("The statutes close candidacies on {date}.", date=date_text(deadline.ruled_on))
    given = ngettext("{count} day", "{count} days", deadline.notice_given)
    asks = (
        _("{article} asks for {days}", article=article_text(deadline.article), days=deadline.days)
        if deadline.article
        else _("the statutes ask for {days}", days=deadline.days)
    )
    if deadline.standing is Standing.DONE:
        return _("Sent too late: the notice was of {given}, {asks}.", given=given, asks=asks)
    return _("Too late: the notice would be of {given}, {asks}.", given=given, asks=asks)


def how_text(deadline: Deadline, held_on: date) -> str:
    """« 15 jours francs avant le 17 juin 2027 (art. 9) »."""
    if deadline.step is Step.MEETING:
        return ""
    if deadline.is_chosen:
        return _("Day chosen for this meeting")
    days = (
        ngettext("{count} clear day", "{count} clear days", deadline.days)
        if deadline.is_clear
        else ngettext("{count} day", "{count} days", deadline.days)
    )
    days = with_caution(days, deadline.is_cautious)
    text = _("{days} before {date}", days=days, date=date_text(held_on))
    if deadline.on != deadline.raw_on:
        text = _("{text}, moved back from {date}, not worked", text=text, date=day_month(deadline.raw_on))
    if deadline.is_advisory and not deadline.article:
        return _("{text} (advised)", text=text)
    return f"{text} ({deadline.article})" if deadline.article else text


def how_steps(deadline: Deadline, held_on: date) -> tuple[str, ...]:
    """The computation of the last day of sending step by step; one line for the other days."""
    if deadline.step is not Step.SENDING:
        text = how_text(deadline, held_on)
        return (text,) if text else ()
    limit = made_from(
        SendingLimit, deadline, last_on=deadline.on, notice_days=deadline.days, is_advised=deadline.is_advisory
    )
    return sending_steps(limit, held_on)


def second_text(second: SecondCall) -> str:
    """« 15 jours francs après le 17 juin 2027 : à partir du samedi 3 juillet 2027 (art. 12). »."""
    place = f" ({second.article})" if second.article else ""
    if second.latest_on is not None:
        return _("To be called by {date}{article}.", date=long_date(second.latest_on), article=place)
    if not second.gap_days:
        return _("No time is set before a second meeting: it is convened with the same notice as the first.")
    days = (
        ngettext("{count} clear day", "{count} clear days", second.gap_days)
        if second.is_clear
        else ngettext("{count} day", "{count} days", second.gap_days)
    )
    text = _(
        "{days} after {date}: from {earliest} on",
        days=capitalised(with_caution(days, second.is_cautious)),
        date=date_text(second.first_on),
        earliest=long_date(second.earliest_on),
    )
    return f"{text}{place}."
