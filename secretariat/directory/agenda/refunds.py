"""What is to be given back for places. Being derived, it is asked whatever its cause, and no longer once it is done."""

from __future__ import annotations

from collections.abc import Iterable
from itertools import groupby

from secretariat.base.formats import day_month, money
from secretariat.base.i18n import _
from secretariat.directory.agenda import Desk, Facts, TodayLine, Urgency
from secretariat.directory.agenda.dates import said
from secretariat.directory.places import OneEvent
from secretariat.events.rules.tickets import ZERO


def refund_lines(facts: Facts) -> Iterable[TodayLine]:
    """One line for each event."""
    for event_id, group in groupby(facts.to_give_back, key=lambda each: each.event_id):
        places = list(group)
        amount = money(-sum((each.left for each in places), ZERO), places[0].currency)
        names = ", ".join(each.name for each in places[:2]) + ("…" if places[2:] else "")
        yield TodayLine(
            key=f"refund:{event_id}",
            urgency=Urgency.TODAY,
            desk=Desk.TREASURER,
            icon="euro",
            tone="warn",
            title=_("Give {amount} back: {title}", amount=amount, title=places[0].title),
            detail=said(names, day_month(places[0].held_on, facts.today)),
            verb=_("Open"),
            place=OneEvent(event_id),
        )
