"""What the prefecture is still to be told, and by when (AG-38)."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import date, timedelta

from secretariat.association.rules import Territory
from secretariat.base import formats
from secretariat.base.i18n import _
from secretariat.bodies.rows import DeclarationRow
from secretariat.bodies.rules.terms import declaration_deadline
from secretariat.directory.agenda import Facts, TodayLine, ToDeclare, Urgency
from secretariat.directory.places import Bodies, MeetingStep, OneMeeting
from secretariat.meetings.rules import LOCKED_MINUTES

_URGENT = timedelta(days=14)
_HISTORY = timedelta(days=92)  # so long after its deadline, a change was declared without this file


def to_declare(
    declarations: Iterable[DeclarationRow], amended_on: Iterable[date], territory: Territory, today: date
) -> ToDeclare | None:
    """The oldest change of officers or of statutes that no declaration answers for; a later one answers for it."""
    rows, amended = tuple(declarations), set(amended_on)
    answered = max((each.changed_on for each in rows if each.declared_on is not None), default=date.min)
    seated = {each.changed_on for each in rows}
    for day in sorted(seated | amended):
        deadline = declaration_deadline(day, territory)
        if answered < day <= today <= deadline.rolled + _HISTORY:
            return ToDeclare(
                changed_on=day,
                due_on=deadline.target,
                is_late=deadline.rolled < today,
                has_officers=day in seated,
                has_statutes=day in amended,
            )
    return None


def prefecture_lines(facts: Facts) -> Iterable[TodayLine]:
    """One line; it leads to the minutes that prepare the folder, else to the bodies."""
    if (due := facts.to_declare) is None:
        return
    held = (each for each in facts.meetings if each.held_on == due.changed_on)
    meeting = next((each for each in held if due.has_statutes or each.minutes_state in LOCKED_MINUTES), None)
    what = _("New statutes") if not due.has_officers else _("Change of officers")
    what = _("New statutes and change of officers") if due.has_officers and due.has_statutes else what
    day = formats.day_month(due.due_on, facts.today)
    yield TodayLine(
        key="prefecture",
        urgency=Urgency.URGENT if due.due_on - facts.today <= _URGENT else Urgency.WEEK,
        icon="bank",
        tone="bad" if due.is_late else "warn",
        title=_("Declare to the prefecture"),
        detail=_("{what} of {date}", what=what, date=formats.date_text(due.changed_on)),
        when=_("since {day}", day=day) if due.is_late else _("by {date}", date=day),
        is_late=due.is_late,
        verb=_("Prepare"),
        place=Bodies() if meeting is None else OneMeeting(meeting.id, MeetingStep.MINUTES),
    )
