"""The figures of what a network does beside its events (network 1)."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime, time
from zoneinfo import ZoneInfo

from sqlalchemy import func, select

from secretariat.association.reads import time_zone
from secretariat.base.text import bare
from secretariat.bodies.reads.hours import hours_between
from secretariat.books.rules.periods import DAY, Span
from secretariat.mailing.records import Mailing, Message
from secretariat.meetings.decisions.rules import DecisionState
from secretariat.members.records import Party
from secretariat.members.rules import PartyKind
from secretariat.newsletter.phrases import NEWSLETTER
from secretariat.notes.records import Note
from secretariat.notes.rules import NoteKind
from secretariat.objectives.records import Action
from secretariat.pledges.reads import signatories
from secretariat.press.reads import coverage
from secretariat.projects.reads import aids_between, opinions_between
from secretariat.reports.reads.counting import Count, Ground, counted, grouped, hundredths, summed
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


def count_actions(ground: Ground, span: Span) -> Iterator[Count]:
    """Those that were done in the period."""
    query = select(Action.name, Action.id, Action.closed_on).order_by(Action.closed_on, Action.id)
    found = ground.session.execute(query.where(Action.state == DecisionState.DONE, Action.closed_on.between(*span)))
    yield counted("actions", (Line(name, Lead.ACTION, id_, on) for name, id_, on in found))


def count_helped(ground: Ground, span: Span) -> Iterator[Count]:
    """The organisations that had an appointment of their own, each with how many."""
    zone = ZoneInfo(time_zone(ground.session))
    since, until = (datetime.combine(day, time.min, zone) for day in (span.first_on, span.last_on + DAY))
    query = select(Party.id, func.count()).join(Note, Note.party_id == Party.id).where(Party.kind != PartyKind.PERSON)
    query = query.where(Note.kind == NoteKind.APPOINTMENT, Note.at >= since, Note.at < until)
    found = ground.session.execute(query.group_by(Party.id).order_by(Party.sort_key)).all()
    yield counted("helped", (ground.line(id_, amount=times) for id_, times in found))


def count_projects(ground: Ground, span: Span) -> Iterator[Count]:
    """The opinions of the period, and the aid that was notified in it."""
    opinions = opinions_between(ground.session, *span)
    lines = [(Line(each.title, Lead.PROJECT, each.project_id, each.given_on), each.is_label) for each in opinions]
    labelled = [line for line, is_label in lines if is_label]
    yield counted("presented", (line for line, _is_label in lines))
    yield counted("labelled", labelled)
    yield counted("label_rate", labelled, whole=len(lines))
    aids = aids_between(ground.session, *span)
    yield summed("aids", (Line(each.title, Lead.PROJECT, each.id, each.aid_on, hundredths(each.aid)) for each in aids))


def count_signatories(ground: Ground, span: Span) -> Iterator[Count]:
    """An organisation that signed two texts is one."""
    signed = grouped(signatories(ground.session, span.last_on), lambda each: each.party_id or bare(each.name))
    yield counted("signatories", (Line(its[0].name, Lead.PLEDGE, its[0].pledge_id) for its in signed.values()))


def count_press(ground: Ground, span: Span) -> Iterator[Count]:
    """What was published of the association."""
    found = coverage(ground.session, *span)
    yield counted("press", (Line(f"{it.medium} · {it.title}", Lead.PRESS, it.id, it.published_on) for it in found))


def count_letters(ground: Ground, span: Span) -> Iterator[Count]:
    """The weekly letters, each with the number of its readers; one that was sent again is still one."""
    left = func.min(Message.sent_on)
    query = select(func.min(Mailing.title), func.min(Mailing.id), left, func.count()).join(Message)
    query = query.where(Mailing.kind == NEWSLETTER.name, Message.sent_on.between(*span)).group_by(Mailing.about_id)
    found = ground.session.execute(query.order_by(left))
    yield counted("letters", (Line(title, Lead.MAILING, id_, on, readers) for title, id_, on, readers in found))
