"""Word the postponement of a meeting for its letters, minutes and page."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from itertools import pairwise

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_date, format_day_month
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.meetings.rows import MeetingDetail
from secretariat.features.meetings.rules.convocation import PostponementRow


def format_postponement_announcement(meeting: MeetingDetail) -> str:
    """Write « L’assemblée du 4 mars est reportée au 11 mars 2027. »; empty if the meeting was not moved."""
    if not meeting.postponements:
        return ""

    former_on = meeting.postponements[-1].planned_on
    former = format_day_month(former_on) if former_on.year == meeting.held_on.year else format_date(former_on)
    moved = _format_move(former_on, meeting.held_on, format_date(meeting.held_on))
    if meeting.kind in ASSEMBLIES:
        return _("The assembly of {former} is {moved}.", former=former, moved=moved)
    return _("The meeting of {former} is {moved}.", former=former, moved=moved)


def format_postponement_history(
    postponements: Sequence[PostponementRow], held_on: date, convened_on: date | None
) -> str:
    """Write every date of a moved meeting with its convocation, as one sentence.

    Example: « Convoquée le 9 février pour le 4 mars, reportée au 11 mars par convocation du 1er mars 2027. »
    """
    steps = [*postponements, PostponementRow(planned_on=held_on, convened_on=convened_on)]
    years = {day.year for step in steps for day in (step.planned_on, step.convened_on) if day}
    format_day = format_day_month if len(years) == 1 else format_date

    planned = format_day(steps[0].planned_on)
    if (first_sent_on := steps[0].convened_on) is None:
        clauses = [_("Convened for {date}", date=planned)]
    else:
        clauses = [_("Convened on {sent} for {date}", sent=format_day(first_sent_on), date=planned)]

    for former, step in pairwise(steps):
        # The last date of the sentence carries the year.
        format_last = format_date if step is steps[-1] else format_day
        if step.convened_on is None:
            clauses.append(_format_move(former.planned_on, step.planned_on, format_last(step.planned_on)))
        else:
            moved = _format_move(former.planned_on, step.planned_on, format_day(step.planned_on))
            clauses.append(_("{moved} by a convocation of {sent}", moved=moved, sent=format_last(step.convened_on)))
    return ", ".join(clauses) + "."


def _format_move(former_on: date, new_on: date, new_date_text: str) -> str:
    if new_on < former_on:
        return _("brought forward to {date}", date=new_date_text)
    return _("postponed to {date}", date=new_date_text)
