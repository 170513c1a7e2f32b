"""What personal data leave to be done: each request with its last day, and once a year who was kept long enough."""

from __future__ import annotations

from collections.abc import Iterable

from secretariat.base import formats
from secretariat.base.i18n import _, ngettext
from secretariat.directory.agenda import Facts, TodayLine, Urgency
from secretariat.directory.places import DataRequests, PeopleToErase

_URGENT_DAYS, _SOON_DAYS = 3, 10


def privacy_lines(facts: Facts) -> Iterable[TodayLine]:
    """A request stands here from the day on which it is noted."""
    for request in facts.privacy.requests:
        left, day = (request.due_on - facts.today).days, formats.day_month(request.due_on, facts.today)
        yield TodayLine(
            key=f"data-request:{request.id}",
            icon="lock",
            tone="bad" if left < 0 else "warn",
            urgency=Urgency.URGENT if left <= _URGENT_DAYS else Urgency.TODAY if left <= _SOON_DAYS else Urgency.WEEK,
            title=_("Answer {name} about personal data", name=request.name),
            detail=_(request.kind.label),
            when=_("too late since {day}", day=day) if left < 0 else _("until {date}", date=day),
            is_late=left < 0,
            verb=_("Open"),
            place=DataRequests(request.id),
        )
    if count := facts.privacy.lapsed_count:
        yield TodayLine(
            key="data-lapsed",
            urgency=Urgency.WEEK,
            icon="lock",
            tone="info",
            title=_("Go through the personal data, as every year"),
            detail=ngettext("{count} person was kept long enough", "{count} people were kept long enough", count),
            verb=_("See"),
            place=PeopleToErase(),
        )
