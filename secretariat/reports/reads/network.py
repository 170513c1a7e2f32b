"""The figures of what a network does beside its events (network 1)."""

from __future__ import annotations

from collections.abc import Iterator

from sqlalchemy import func, select

from secretariat.bodies.reads.hours import hours_between
from secretariat.books.rules.periods import Span
from secretariat.mailing.records import Mailing, Message
from secretariat.newsletter.phrases import NEWSLETTER
from secretariat.reports.reads.counting import Count, Ground, counted, hundredths, summed
from secretariat.reports.rows import Line
from secretariat.reports.rules import Lead


def count_hours(ground: Ground, span: Span) -> Iterator[Count]:
    """Time given without pay, and what it is worth."""
    rows = hours_between(ground.session, *span)[::-1]
    lines = [Line(row.person, Lead.HOURS, row.id, row.given_on, row.minutes) for row in rows]
    yield summed("hours", lines)
    yield summed("full_time", lines)
    valued = [line._replace(amount=hundredths(row.worth)) for row, line in zip(rows, lines, strict=True) if row.worth]
    if valued:
        yield summed("worth", valued)


def count_letters(ground: Ground, span: Span) -> Iterator[Count]:
    """The weekly letters, each with the number of its readers; one that was sent again is still one."""
    left = func.min(Message.sent_on)
    query = select(func.min(Mailing.title), func.min(Mailing.id), left, func.count()).join(Message)
    query = query.where(Mailing.kind == NEWSLETTER.name, Message.sent_on.between(*span)).group_by(Mailing.about_id)
    found = ground.session.execute(query.order_by(left))
    yield counted("letters", (Line(title, Lead.MAILING, id_, on, readers) for title, id_, on, readers in found))
