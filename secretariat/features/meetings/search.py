"""Give the global search the meetings, their decisions and documents, and each paragraph of the minutes."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping
from datetime import date, datetime
from typing import TYPE_CHECKING, NamedTuple

from sqlalchemy import case, select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_long_date, format_short_day_month, join_details
from secretariat.core.routes import StatutesRoute
from secretariat.core.search_excerpts import iter_plain_paragraphs
from secretariat.features.association.models import StatuteText
from secretariat.features.meetings import FEATURE
from secretariat.features.meetings.dashboard import list_meetings_to_convene
from secretariat.features.meetings.decisions.models import MeetingDecision
from secretariat.features.meetings.minutes.queries.last_version import find_finished_text
from secretariat.features.meetings.models.meetings import (
    Annex,
    Meeting,
    MeetingAgendaItem,
    MeetingDocument,
    MeetingMinutes,
)
from secretariat.features.meetings.models.voting import Resolution
from secretariat.features.meetings.queries.meetings import load_minutes_kinds
from secretariat.features.meetings.routes import ConveneMeetingRoute, MeetingRoute, MeetingStep
from secretariat.features.meetings.rules.minutes_text import strip_blocks
from secretariat.features.meetings.rules.states import MinutesState
from secretariat.features.meetings.rules.vote_enums import ResolutionState
from secretariat.features.meetings.text.meeting_phrases import format_minutes_state
from secretariat.features.members.models import Party
from secretariat.hookspecs.palette import PaletteSuggestion
from secretariat.hookspecs.search import (
    SEARCH_SOURCES,
    STORED_FILES,
    SearchEntry,
    SearchEntrySource,
    SearchGroup,
    StoredFile,
    StoredFilePage,
)

if TYPE_CHECKING:
    from secretariat.application import Application


_VOTED_STATES = (ResolutionState.ADOPTED, ResolutionState.REJECTED)
_NUMBERED_HEADING = re.compile(r"(?P<number>\d+)\. ")


class _SearchedMeeting(NamedTuple):
    """Hold the meeting data shared by its search entries."""

    id: int
    day: date
    reference: str
    source: SearchEntrySource
    minutes_label: str


def _load_searched_meetings(session: Session) -> dict[int, _SearchedMeeting]:
    """Load a summary of every meeting by id, newest first."""
    query = select(Meeting.id, Meeting.title, Meeting.held_on, Meeting.reference, Meeting.minutes_state)
    kinds = load_minutes_kinds(session)

    meetings = {}
    for meeting_id, title, day, reference, minutes_state in session.execute(query.order_by(Meeting.held_on.desc())):
        is_finished = minutes_state is MinutesState.SEALED
        source = SearchEntrySource(
            title=title,
            subtitle=join_details(format_long_date(day), reference),
            status="" if minutes_state is MinutesState.NONE else format_minutes_state(minutes_state, kinds[meeting_id]),
            is_final=is_finished,
        )
        meetings[meeting_id] = _SearchedMeeting(
            id=meeting_id,
            day=day,
            reference=reference,
            source=source,
            minutes_label=_(kinds[meeting_id].label),
        )
    return meetings


@SEARCH_SOURCES.implement(FEATURE, order=20)
def iter_meeting_entries(session: Session, _now: datetime, _today: date) -> Iterator[SearchEntry]:
    """Yield a search entry for each meeting, with its venue and agenda."""
    agendas: defaultdict[int, list[str]] = defaultdict(list)
    items = select(MeetingAgendaItem.meeting_id, MeetingAgendaItem.title, MeetingAgendaItem.details).order_by(
        MeetingAgendaItem.position
    )
    for meeting_id, *texts in session.execute(items):
        agendas[meeting_id] += filter(None, texts)

    meetings_by_id = _load_searched_meetings(session)
    for meeting_id, room, city in session.execute(select(Meeting.id, Meeting.room, Meeting.city)):
        meeting = meetings_by_id[meeting_id]
        minutes_label = meeting.minutes_label if meeting.source.status else ""
        yield SearchEntry(
            SearchGroup.OCCASIONS,
            MeetingRoute(meeting_id),
            meeting.source,
            title=meeting.source.title,
            text="\n".join(agendas[meeting_id]),
            detail=join_details(meeting.source.subtitle, room),
            day=meeting.day,
            codes=(meeting.reference,),
            facts=f"{room} {city}",
            about=join_details(minutes_label, _("date hour place agenda attendance")),
            kind=_("Meeting"),
        )


@SEARCH_SOURCES.implement(FEATURE, order=10)
def iter_decision_entries(session: Session, _now: datetime, _today: date) -> Iterator[SearchEntry]:
    """Yield search entries for decisions and resolutions; voted resolutions are grouped with decisions."""
    meetings_by_id = _load_searched_meetings(session)
    yield from _iter_decisions(session, meetings_by_id)
    yield from _iter_resolutions(session, meetings_by_id)


def _iter_decisions(session: Session, meetings_by_id: Mapping[int, _SearchedMeeting]) -> Iterator[SearchEntry]:
    query = (
        select(MeetingDecision, Party.name)
        .outerjoin(Party, Party.id == MeetingDecision.person_id)
        .order_by(MeetingDecision.id)
    )
    for decision, person in session.execute(query):
        meeting = meetings_by_id[decision.meeting_id]
        detail = person or decision.responsible or meeting.source.title
        yield SearchEntry(
            SearchGroup.DECISIONS,
            MeetingRoute(decision.meeting_id, MeetingStep.MINUTES),
            meeting.source,
            text=decision.text,
            detail=detail,
            day=meeting.day,
            codes=(decision.reference,),
            facts=detail,
            about=join_details(meeting.source.title, _("Decisions")),
            heading=join_details(decision.reference, detail),
        )


def _iter_resolutions(session: Session, meetings_by_id: Mapping[int, _SearchedMeeting]) -> Iterator[SearchEntry]:
    voted_text = case((Resolution.has_item_text, MeetingAgendaItem.details), else_=Resolution.own_text)
    votes = select(Resolution.meeting_id, Resolution.state, Resolution.title, voted_text)
    votes = votes.outerjoin(Resolution.item)
    for meeting_id, state, title, text in session.execute(votes.order_by(Resolution.id)):
        meeting = meetings_by_id[meeting_id]
        yield SearchEntry(
            SearchGroup.DECISIONS if state in _VOTED_STATES else SearchGroup.MINUTES,
            MeetingRoute(meeting.id, MeetingStep.MINUTES),
            meeting.source,
            title=title,
            text=text,
            detail=join_details(_(state.label), meeting.source.title),
            day=meeting.day,
            about=join_details(meeting.source.title, _("Resolution"), _(state.label)),
            state=_(state.label),
        )


@SEARCH_SOURCES.implement(FEATURE, order=15)
def iter_minutes_entries(session: Session, _now: datetime, _today: date) -> Iterator[SearchEntry]:
    """Yield a search entry per paragraph of the minutes: as printed once finished, else as typed."""
    meetings_by_id = _load_searched_meetings(session)
    query = select(MeetingMinutes.meeting_id, MeetingMinutes.body).order_by(MeetingMinutes.id.desc())
    for meeting_id, body in session.execute(query):
        meeting = meetings_by_id[meeting_id]
        finished = find_finished_text(session, meeting_id) if meeting.source.is_final else None
        yield from _iter_paragraph_entries(meeting, finished or strip_blocks(body))


def _iter_paragraph_entries(meeting: _SearchedMeeting, body: str) -> Iterator[SearchEntry]:
    route = MeetingRoute(meeting.id, MeetingStep.MINUTES)
    title = meeting.source.title
    category = meeting.minutes_label
    paragraphs = [("", ""), *iter_plain_paragraphs(body), ("", "")]  # padded, so that each has two neighbours
    headings = {heading for heading, _text in paragraphs}
    details = {heading: join_details(title, _shorten_heading(heading)) for heading in headings}

    for previous, (heading, text), following in zip(paragraphs, paragraphs[1:], paragraphs[2:], strict=False):
        previous_heading, previous_text = previous
        following_heading, following_text = following
        yield SearchEntry(
            SearchGroup.MINUTES,
            route,
            meeting.source,
            text=text,
            detail=details[heading],
            day=meeting.day,
            about=f"{category} {title} {heading}",
            heading=heading,
            before=previous_text if previous_heading == heading else "",
            after=following_text if following_heading == heading else "",
        )


def _shorten_heading(heading: str) -> str:
    match = _NUMBERED_HEADING.match(heading)
    return _("item {number}", number=match["number"]) if match else heading


@STORED_FILES.implement(FEATURE)
def iter_meeting_files(session: Session) -> Iterator[StoredFile]:
    """Yield the documents and annexes of meetings, and the statutes."""
    meetings = _load_searched_meetings(session)
    for model in (MeetingDocument, Annex):
        query = select(model.meeting_id, model.title, model.file_name, model.digest).where(model.digest.is_not(None))
        for meeting_id, title, name, digest in session.execute(query):
            meeting = meetings[meeting_id]
            yield StoredFile(
                StoredFilePage(digest or "", name), title, MeetingRoute(meeting_id), meeting.source.title, meeting.day
            )

    statutes = select(StatuteText.digest, StatuteText.file_name, StatuteText.effective_on)
    for digest, name, day in session.execute(statutes):
        yield StoredFile(StoredFilePage(digest, name), _("Statutes"), StatutesRoute(), name, day)


def iter_convocation_suggestions(app: Application) -> Iterator[PaletteSuggestion]:
    """Yield a command for each meeting with people still to convene."""
    today = app.today
    for meeting in list_meetings_to_convene(app.meetings.meetings()):
        yield PaletteSuggestion(
            title=_("Convene: {title}", title=meeting.title),
            detail=format_short_day_month(meeting.held_on, today),
            about=meeting.title,
            icon="send",
            route=ConveneMeetingRoute(meeting.id),
            is_timely=True,
        )
