"""The interview about the statutes: each answer is one action."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import date

from sqlalchemy import select

from secretariat.association import reads as association_reads
from secretariat.association.actions import Actions, reading
from secretariat.association.changes import record_rules
from secretariat.association.records import StatuteParameter, StatuteText
from secretariat.association.rules.statutes import in_force
from secretariat.base.errors import Refusal
from secretariat.base.formats import date_text
from secretariat.base.i18n import N_, _
from secretariat.bodies.reads import body_by_name
from secretariat.bodies.records import Body
from secretariat.bodies.rules import BodyKind
from secretariat.documents.merging import page_texts, safe_pdf
from secretariat.meetings import reads as meeting_reads
from secretariat.meetings.reads.ruling import statutes_of_part
from secretariat.meetings.statutes import reads
from secretariat.meetings.statutes.commands import AnswerQuestion
from secretariat.meetings.statutes.rows import Interview, Outcome
from secretariat.meetings.statutes.rules.questions import ASKED, QUESTION_OF
from secretariat.meetings.voting import reads as voting_reads
from secretariat.meetings.voting.records import Resolution
from secretariat.meetings.voting.rules.majority import MajorityRule
from secretariat.meetings.voting.rules.words import ResolutionState
from secretariat.meetings.voting.service.resolutions import set_rule
from secretariat.store.attachments import keep, refuse_useless
from secretariat.store.units import WriteUnit


class DayTaken(Refusal):
    """Answers would be moved past others, or onto them."""


class StatutesService(Actions):
    """Reads and records the answers, their day, and the PDF that they were read in."""

    text = reading(reads.statutes_text)

    def pages(self) -> bytes:
        """The pages of the latest PDF, written anew so that they may be shown; nothing where there is none."""
        with self._store.read() as unit:
            found = association_reads.statutes_file(unit.session, date.max)
        return safe_pdf(found[1]) if found else b""

    def interview(self) -> Interview:
        """Every question with its answers."""
        with self._store.read() as unit:
            return reads.interview(unit.session, self._today(unit))

    def outcome(self, since: date, answer: AnswerQuestion | None = None) -> Outcome:
        """What the rules give for the next assembly from a day on, and what an answer would change; records nothing."""
        with self._store.read() as unit:
            return reads.outcome(unit.session, self._today(unit), since, answer)

    def answer(self, command: AnswerQuestion) -> None:
        """Record an answer from its day on; one of the same day is corrected. Convened meetings keep their rules."""
        question = QUESTION_OF[command.question]
        with self._store.write(N_("Statutes changed: {rule}"), rule=_(question.title)) as unit, followed(unit):
            recorded = association_reads.statute_rows(unit.session)
            # Of a sentence that was never added, there is no silence to record.
            record_rules(
                unit,
                (
                    rule
                    for rule in command.rules()
                    if not rule.is_silent
                    or (rule.meeting_kind is question.main.kind and rule.name in question.main.names)
                    or rule.name in in_force(recorded, rule.meeting_kind, command.effective_on)
                ),
            )
            if seats := command.of_board():
                body = _board(unit)
                for name, value in seats.items():
                    setattr(body, name, value)

    def forget(self, question: str, effective_on: date) -> None:
        """Take away the answer of one day: the one before it, or the law, holds again."""
        slots = {(line.kind, name) for line in QUESTION_OF[question].lines for name in line.names}
        with self._store.write(N_("Rule of the statutes removed")) as unit, followed(unit):
            for row in _rows(unit, effective_on):
                if (row.meeting_kind, row.name) in slots:
                    unit.delete(row)

    def move(self, from_on: date, to_on: date) -> None:
        """Give the answers and the PDF of one day another day. Raises :class:`DayTaken`."""
        with self._store.write(N_("Statutes in force since {day}"), day=date_text(to_on)) as unit, followed(unit):
            moved = [row for row in _rows(unit, from_on) if (row.meeting_kind, row.name) in ASKED]
            slots = {(row.meeting_kind, row.name) for row in moved}
            first, last = sorted((from_on, to_on))
            for other in association_reads.statute_rows(unit.session):
                on = other.effective_on
                if (other.meeting_kind, other.name) in slots and first <= on <= last and on != from_on:
                    raise DayTaken(N_("Other statutes hold since {day}: choose another day."), day=date_text(on))
            for row in moved:
                row.effective_on = to_on
            text = _text(unit, from_on)
            if text is not None and _text(unit, to_on) is None:
                text.effective_on = to_on

    def attach(self, content: bytes, file_name: str, effective_on: date) -> None:
        """Keep the PDF of the statutes that hold from a day on. Raises ``UnreadableDocument``, ``EmptyAttachment``."""
        refuse_useless(content, file_name)
        pages = page_texts(content, file_name)
        with self._store.write(N_("Statutes attached: {name}"), name=file_name) as unit:
            digest = keep(unit.session, content, file_name=file_name, media_type="application/pdf")
            text = _text(unit, effective_on)
            if text is None:
                unit.add(StatuteText(effective_on=effective_on, file_name=file_name, digest=digest, pages=pages))
            else:
                text.file_name, text.digest, text.pages = file_name, digest, pages


def _rows(unit: WriteUnit, effective_on: date) -> list[StatuteParameter]:
    return list(unit.session.scalars(select(StatuteParameter).where(StatuteParameter.effective_on == effective_on)))


def _text(unit: WriteUnit, effective_on: date) -> StatuteText | None:
    return unit.session.scalar(select(StatuteText).where(StatuteText.effective_on == effective_on))


def _board(unit: WriteUnit) -> Body:
    """The board, founded if there is none yet."""
    name = _(BodyKind.BOARD.label)
    found = meeting_reads.body_of_kind(unit.session, BodyKind.BOARD)
    if found is None and body_by_name(unit.session, name) is not None:
        raise Refusal(N_("There is already a body named “{name}”: choose another name."), name=name)
    return found or unit.add(Body(kind=BodyKind.BOARD, name=name))


@contextmanager
def followed(unit: WriteUnit) -> Iterator[None]:
    """The resolutions of meetings that are not convened follow the statutes, unless they were given another rule."""

    def proposed() -> dict[Resolution, MajorityRule]:
        session = unit.session
        return {
            each: voting_reads.majority_rule(statutes_of_part(session, meeting, each.part, each.agenda_item_id))
            for meeting in reads.following(session)
            for each in voting_reads.resolution_records(session, meeting.id)
            if each.state is ResolutionState.PENDING
        }

    before = proposed()
    yield
    unit.session.flush()
    for resolution, rule in proposed().items():
        if voting_reads.rule_of(resolution) == before[resolution] != rule:
            set_rule(resolution, rule)
