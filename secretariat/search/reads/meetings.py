"""Meetings, what they decided, and each paragraph of their minutes as it stands on the screen."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterator
from datetime import date, datetime
from typing import NamedTuple

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.base.formats import long_date
from secretariat.base.i18n import _
from secretariat.bodies.records import Body
from secretariat.bodies.rules import GROUPS
from secretariat.directory.places import Bodies, MeetingStep, OneGroup, OneMeeting
from secretariat.meetings.decisions.records import Decision
from secretariat.meetings.records import AgendaItem, Meeting, Minutes
from secretariat.meetings.rules import HELD, LOCKED_MINUTES, MeetingState, MinutesState
from secretariat.meetings.voting.records import Resolution
from secretariat.meetings.voting.rules.words import ResolutionState
from secretariat.meetings.writing.reads.living import plain_body
from secretariat.meetings.writing.rules.entries import has_references
from secretariat.members.records import Party
from secretariat.projects.records import Examination
from secretariat.search.reads.people import joined
from secretariat.search.rows import Passage, Source
from secretariat.search.rules import Group
from secretariat.search.rules.excerpts import paragraphs

_VOTED = (ResolutionState.ADOPTED, ResolutionState.REJECTED)
_NUMBERED = re.compile(r"(\d+)\. ")


class Held(NamedTuple):
    """A meeting as its passages name it; ``is_woven`` when its minutes are still made of what is recorded."""

    id: int
    day: date
    reference: str
    source: Source
    is_woven: bool


def held(session: Session) -> dict[int, Held]:
    """All meetings by id, the latest first."""
    query = select(Meeting.id, Meeting.title, Meeting.held_on, Meeting.reference, Meeting.state, Meeting.minutes_state)
    return {
        id_: Held(
            id_,
            day,
            reference,
            Source(title, joined(long_date(day), reference), minutes),
            minutes not in LOCKED_MINUTES and (state in HELD or state is MeetingState.OPEN),
        )
        for id_, title, day, reference, state, minutes in session.execute(query.order_by(Meeting.held_on.desc()))
    }


def meetings(session: Session, _now: datetime, _today: date) -> Iterator[Passage]:
    """Each meeting with its place and its agenda, and the bodies that meet."""
    agendas: defaultdict[int, list[str]] = defaultdict(list)
    items = select(AgendaItem.meeting_id, AgendaItem.title, AgendaItem.details).order_by(AgendaItem.position)
    for meeting_id, *said in session.execute(items):
        agendas[meeting_id] += filter(None, said)
    known = held(session)
    for id_, room, city in session.execute(select(Meeting.id, Meeting.room, Meeting.city)):
        each = known[id_]
        written = _("Minutes") if each.source.minutes is not MinutesState.NONE else ""
        yield Passage(
            Group.OCCASIONS,
            OneMeeting(id_),
            each.source,
            each.source.title,
            "\n".join(agendas[id_]),
            joined(each.source.subtitle, room),
            each.day,
            codes=(each.reference,),
            facts=f"{room} {city}",
            about=joined(_("Meeting"), written),
        )
    for id_, name, kind in session.execute(select(Body.id, Body.name, Body.kind)):
        place, sort = (OneGroup(body_id=id_), _(kind.label)) if kind in GROUPS else (Bodies(), _("Bodies and mandates"))
        yield Passage(Group.OCCASIONS, place, Source(name, sort), name, detail=sort, about=sort)


def decisions(session: Session, _now: datetime, _today: date) -> Iterator[Passage]:
    """What is to be done with who does it, and resolutions: those that were voted are decisions too."""
    known = held(session)
    query = select(Decision, Party.name).outerjoin(Party, Party.id == Decision.person_id).order_by(Decision.id)
    for decision, person in session.execute(query):
        each = known[decision.meeting_id]
        detail = joined(person or decision.responsible, _(decision.state.label).lower())
        yield Passage(
            Group.DECISIONS,
            OneMeeting(each.id, MeetingStep.DECISIONS, decision.id),
            each.source,
            text=f"{decision.text}\n{decision.outcome}".strip(),
            detail=detail,
            day=each.day,
            codes=(decision.reference,),
            facts=detail,
            about=joined(each.source.title, _("Decisions")),
            heading=joined(decision.reference, detail),
            state=_(decision.state.label),
        )
    put = select(Examination.resolution_id, Examination.text, Examination.opinion)
    opinions = {(id_, text): opinion for id_, text, opinion in session.execute(put)}
    votes = select(Resolution.id, Resolution.meeting_id, Resolution.state, Resolution.title, Resolution.text)
    for id_, meeting_id, state, title, text in session.execute(votes.order_by(Resolution.id)):
        each = known[meeting_id]
        # What is adopted of a project may be its refusal.
        outcome = (state is ResolutionState.ADOPTED and opinions.get((id_, text))) or state
        yield Passage(
            Group.DECISIONS if state in _VOTED else Group.MINUTES,
            OneMeeting(each.id, MeetingStep.MINUTES),
            each.source,
            title,
            text,
            joined(_(outcome.label), each.source.title),
            each.day,
            about=joined(each.source.title, _("Resolution"), _(state.label)),
            state=_(state.label),
        )


def _follows_facts(meeting: Held, body: str) -> bool:
    return has_references(body) or (meeting.is_woven and not body.strip())


def plain_minutes(session: Session, _now: datetime, _today: date) -> Iterator[Passage]:
    """The minutes that are one text: all that were signed."""
    known = held(session)
    for meeting_id, body in session.execute(select(Minutes.meeting_id, Minutes.body).order_by(Minutes.id.desc())):
        if not _follows_facts(known[meeting_id], body):
            yield from _passages(known[meeting_id], body)


def woven_minutes(session: Session, now: datetime, today: date) -> Iterator[Passage]:
    """The drafts, with the sentences of their facts: those are on the screen, and in no table."""
    unsigned = select(Minutes.meeting_id, Minutes.body).join(Meeting, Meeting.id == Minutes.meeting_id)
    bodies = dict(session.execute(unsigned.where(Meeting.minutes_state.not_in(LOCKED_MINUTES))).all())
    for each in held(session).values():
        if _follows_facts(each, bodies.get(each.id, "")):
            yield from _passages(each, plain_body(session, session.get_one(Meeting, each.id), now=now, today=today))


def _passages(meeting: Held, body: str) -> Iterator[Passage]:
    place, title, sort = OneMeeting(meeting.id, MeetingStep.MINUTES), meeting.source.title, _("Minutes")
    said = [("", ""), *paragraphs(body), ("", "")]
    details = {
        heading: joined(title, _("item {number}", number=found[1]) if (found := _NUMBERED.match(heading)) else heading)
        for heading in dict(said)
    }
    for before, (heading, text), after in zip(said, said[1:], said[2:], strict=False):
        yield Passage(
            Group.MINUTES,
            place,
            meeting.source,
            text=text,
            detail=details[heading],
            day=meeting.day,
            about=f"{sort} {title} {heading}",
            heading=heading,
            before=before[1] if before[0] == heading else "",
            after=after[1] if after[0] == heading else "",
        )
