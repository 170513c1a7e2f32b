"""The answers about the statutes, their passages, and what they give for the next assembly."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import date, timedelta
from typing import Any

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.association import reads as association_reads
from secretariat.association.rules import ASSEMBLIES, PARAMETER_OF, MeetingKind, RuleGroup, Statutes, resolve
from secretariat.association.rules.statutes import DatedParameter
from secretariat.bodies.reads import mandate_rows
from secretariat.bodies.rules import BodyKind
from secretariat.meetings import reads as meeting_reads
from secretariat.meetings.reads.electors import roll_sheet
from secretariat.meetings.reads.ruling import statutes_of_part
from secretariat.meetings.records import AgendaItem, Meeting
from secretariat.meetings.rules import MeetingState, Part, RollEntry
from secretariat.meetings.rules.subjects import Subject
from secretariat.meetings.statutes.commands import AnswerQuestion
from secretariat.meetings.statutes.phrases import Case, effects
from secretariat.meetings.statutes.rows import Adoption, Effect, Interview, Outcome, StatutesText
from secretariat.meetings.statutes.rules.answers import answer_of, rules_of
from secretariat.meetings.statutes.rules.passages import passage_of, sentences_of
from secretariat.meetings.statutes.rules.questions import ASKED, QUESTIONS, useless
from secretariat.meetings.statutes.rules.sentences import BOARD
from secretariat.meetings.voting.records import Resolution
from secretariat.meetings.voting.rules.words import ResolutionState

_KINDS = (MeetingKind.ORDINARY, MeetingKind.EXTRAORDINARY, MeetingKind.BOARD)
_SUPPOSED = timedelta(days=45)  # how far away an assembly is supposed where none is planned
_WHO_VOTES = tuple(name for name, each in PARAMETER_OF.items() if each.group in (RuleGroup.VOTERS, RuleGroup.GUARD))


def interview(session: Session, today: date) -> Interview:
    """The latest answers, those to come included."""
    recorded = association_reads.statute_rows(session)
    body = meeting_reads.body_of_kind(session, BodyKind.BOARD)
    board = {name: getattr(body, name) for name in BOARD.names if name not in PARAMETER_OF} if body else {}
    histories = {}
    for question in QUESTIONS:
        ours = rules_of(question, recorded)
        days = sorted({each.effective_on for each in ours}, reverse=True)
        histories[question.key] = tuple(replace(answer_of(question, ours, day, board), since=day) for day in days)
    asked = [each.effective_on for each in recorded if (each.meeting_kind, each.name) in ASKED]
    first_on = session.scalar(select(func.min(Meeting.held_on))) or today
    answers = {each.key: answer_of(each, recorded, date.max, board) for each in QUESTIONS}
    ordinary, extra, of_board = (resolve(recorded, kind, date.max) for kind in _KINDS)
    return Interview(
        today=today,
        since=max(asked, default=min(first_on, today)),
        answers=answers,
        histories=histories,
        useless=useless(ordinary, extra, of_board, [key for key, each in answers.items() if each.since]),
        board=board,
        adoptions=_adoptions(session),
        drafts=tuple((each.title, each.held_on, each.kind) for each in following(session)),
    )


def following(session: Session) -> list[Meeting]:
    """The meetings that keep no rules of their own yet, in the order of days."""
    query = select(Meeting).where(Meeting.state == MeetingState.DRAFT).order_by(Meeting.held_on, Meeting.id)
    return [each for each in session.scalars(query) if each.statutes is None]


def _adoptions(session: Session) -> tuple[Adoption, ...]:
    """The assemblies that were held, the latest first."""
    changes = (
        select(Resolution.meeting_id, func.min(Resolution.number))
        .join(AgendaItem, AgendaItem.id == Resolution.agenda_item_id)
        .where(AgendaItem.subject == Subject.STATUTES, Resolution.state == ResolutionState.ADOPTED)
        .group_by(Resolution.meeting_id)
    )
    numbers = {row[0]: row[1] for row in session.execute(changes)}
    held = select(Meeting.id, Meeting.held_on).order_by(Meeting.held_on.desc(), Meeting.id.desc())
    held = held.where(Meeting.kind.in_(ASSEMBLIES), Meeting.state.in_((MeetingState.OPEN, MeetingState.CLOSED)))
    return tuple(Adoption(meeting_id=id_, held_on=on, number=numbers.get(id_)) for id_, on in session.execute(held))


def statutes_text(session: Session) -> StatutesText | None:
    """The latest PDF that was given, with the passage of each question that it speaks of."""
    text = association_reads.statute_text(session, date.max)
    if text is None:
        return None
    sentences = sentences_of(text.pages)
    found = {each.key: passage for each in QUESTIONS if (passage := passage_of(each, sentences))}
    return StatutesText(file_name=text.file_name, has_text=bool(sentences), passages=found)


def outcome(session: Session, today: date, since: date, answer: AnswerQuestion | None) -> Outcome:
    """What the rules give for the next assembly that follows them from a day on, without an answer and with it."""
    recorded = association_reads.statute_rows(session)
    coming = (each for each in following(session) if each.kind in ASSEMBLIES and each.held_on >= max(today, since))
    meeting = next(coming, None)
    held_on = meeting.held_on if meeting else max(today, since) + _SUPPOSED
    cases = _Cases(session, today)
    before = cases.supposed(recorded, held_on, meeting)
    assemblies = select(Meeting).where(Meeting.kind.in_(ASSEMBLIES), Meeting.state != MeetingState.CANCELLED)
    latest = session.scalars(assemblies.order_by(Meeting.held_on.desc())).all()
    last = next((each for each in latest if each.statutes is not None), None)
    return Outcome(
        title=meeting.title if meeting else "",
        held_on=held_on,
        before=before,
        after=before if answer is None else cases.supposed((*recorded, *answer.rules()), held_on, meeting),
        kept_on=last.held_on if last else None,
        kept=cases.kept(last) if last else {},
    )


class _Cases:
    """Reads each roll once, however many sets of rules give it."""

    def __init__(self, session: Session, today: date) -> None:
        self._session, self._today = session, today
        self._rolls: dict[tuple[Any, ...], Sequence[RollEntry]] = {}
        body = meeting_reads.body_of_kind(session, BodyKind.BOARD)
        sitting = (each for each in mandate_rows(session, today, body.id) if each.is_sitting) if body else ()
        self._board_count = len({each.person_id for each in sitting})

    def supposed(self, recorded: Sequence[DatedParameter], held_on: date, draft: Meeting | None) -> dict[str, Effect]:
        meeting = Meeting(id=0, kind=MeetingKind.ORDINARY, held_on=held_on, roll_on=draft.roll_on if draft else None)
        return self._effects(meeting, *(resolve(recorded, kind, held_on) for kind in _KINDS))

    def kept(self, meeting: Meeting) -> dict[str, Effect]:
        own = meeting_reads.statutes_of(self._session, meeting)
        board = association_reads.statutes_on(self._session, MeetingKind.BOARD, meeting.held_on)
        return self._effects(meeting, own, statutes_of_part(self._session, meeting, Part.EXTRAORDINARY), board)

    def _effects(self, meeting: Meeting, ordinary: Statutes, extra: Statutes, board: Statutes) -> dict[str, Effect]:
        return effects(
            Case(
                held_on=meeting.held_on,
                territory=association_reads.territory(self._session),
                ordinary=ordinary,
                extraordinary=extra,
                board=board,
                roll=self._roll(meeting, ordinary),
                extraordinary_roll=self._roll(meeting, extra),
                board_count=self._board_count,
            )
        )

    def _roll(self, meeting: Meeting, rules: Statutes) -> Sequence[RollEntry]:
        key = (meeting.id, *(getattr(rules, name) for name in _WHO_VOTES))
        if key not in self._rolls:
            self._rolls[key] = roll_sheet(self._session, meeting, rules, self._today).entries
        return self._rolls[key]
