"""The figures of what a network does beside its events (network 1)."""

from __future__ import annotations

from collections.abc import Iterator

from sqlalchemy import func, select

from secretariat.bodies.records import HoursGiven
from secretariat.books.rules.periods import Span
from secretariat.mailing.records import Mailing, Message
from secretariat.newsletter.phrases import NEWSLETTER
from secretariat.reports.reads.counting import Count, Ground, counted, summed
from secretariat.reports.rows import Line
from secretariat.reports.rules import Lead


def count_hours(ground: Ground, span: Span) -> Iterator[Count]:
    """Time given without pay, and what it is worth."""
    found = ground.session.scalars(select(HoursGiven).where(HoursGiven.given_on.between(*span))).all()
    lines = [Line(ground.parties[row.person_id].name, Lead.HOURS, row.id, row.given_on, row.minutes) for row in found]
    yield summed("hours", lines)
    yield summed("full_time", lines)


def count_letters(ground: Ground, span: Span) -> Iterator[Count]:
    """The weekly letters, each with the number of its readers; one that was sent again is still one."""
    left = func.min(Message.sent_on)
    query = select(func.min(Mailing.title), func.min(Mailing.id), left, func.count()).join(Message)
    query = query.where(Mailing.kind == NEWSLETTER.name, Message.sent_on.between(*span)).group_by(Mailing.about_id)
    found = ground.session.execute(query.order_by(left))
    yield counted("letters", (Line(title, Lead.MAILING, id_, on, readers) for title, id_, on, readers in found))
