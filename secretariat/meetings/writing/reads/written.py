"""What was written for meetings and about them: where « qu’avions-nous décidé ? » finds its answer."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date

from sqlalchemy import null, select
from sqlalchemy.orm import Session

from secretariat.base.i18n import _
from secretariat.base.text import text_key
from secretariat.meetings.decisions.records import Decision
from secretariat.meetings.records import AgendaItem, Meeting, Minutes
from secretariat.meetings.sitting.records import SittingNote
from secretariat.meetings.voting.records import Resolution
from secretariat.meetings.voting.rules.words import ResolutionState
from secretariat.meetings.writing.rules.entries import typed_only

_VOTED = (ResolutionState.ADOPTED, ResolutionState.REJECTED)
_BEFORE = 4  # words that are shown before the first one sought
_MARKS = re.compile(r"(?m)^[\s>#*+-]+|[*_`|\\]+")
_ENDS = re.compile(r"(?<=[.!?…;])\s+|\n+")


@dataclass(frozen=True, slots=True, kw_only=True)
class Writing:
    """One text of a meeting; ``outcome`` is what became of a resolution that was voted."""

    meeting_id: int
    reference: str
    held_on: date
    decision_id: int | None
    outcome: str
    text: str


def writings(session: Session) -> Iterator[Writing]:
    """Minutes, notes, points, resolutions and decisions, those of the latest meeting first."""
    texts = (
        select(Decision.meeting_id, Decision.id, Decision.text, Decision.outcome),
        select(Minutes.meeting_id, null(), Minutes.body),
        select(SittingNote.meeting_id, null(), SittingNote.text),
        select(AgendaItem.meeting_id, null(), AgendaItem.title, AgendaItem.details),
    )
    found: dict[int, list[tuple[int | None, str, str]]] = {}
    votes = select(Resolution.meeting_id, Resolution.state, Resolution.title, Resolution.text)
    for meeting_id, state, title, text in session.execute(votes):
        outcome = _(state.label) if state in _VOTED else ""
        found.setdefault(meeting_id, []).append((None, outcome, f"{title}\n{text}"))
    for query in texts:
        for meeting_id, decision_id, *parts in session.execute(query):
            found.setdefault(meeting_id, []).append((decision_id, "", typed_only("\n".join(filter(None, parts)))))
    meetings = select(Meeting.id, Meeting.reference, Meeting.held_on).order_by(Meeting.held_on.desc(), Meeting.id)
    for id_, reference, held_on in session.execute(meetings):
        for decision_id, outcome, text in found.get(id_, ()):
            yield Writing(
                meeting_id=id_, reference=reference, held_on=held_on, decision_id=decision_id, outcome=outcome,
                text=text,
            )  # fmt: skip


def passage(wanted: tuple[str, ...], text: str) -> str:
    """The sentence that holds most of the words sought, from a little before the first; nothing unless all are there.

    ``wanted`` is what ``search_words`` gives.
    """
    if _held(wanted, text_key(text)) < len(wanted):
        return ""
    sentences = [each for each in _ENDS.split(_MARKS.sub(" ", text)) if each.strip()]
    best = max(sentences, key=lambda each: _held(wanted, text_key(each)), default="")
    words = best.split()
    first = next((at for at, word in enumerate(words) if _held(wanted, text_key(word))), 0)
    start = max(0, first - _BEFORE)
    return ("… " if start else "") + " ".join(words[start:])


def _held(wanted: tuple[str, ...], key: str) -> int:
    return sum(f" {word}" in key for word in wanted)
