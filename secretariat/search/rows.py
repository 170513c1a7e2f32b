"""What is searched, and what is answered."""

from __future__ import annotations

from dataclasses import dataclass, replace
from datetime import date
from functools import cached_property
from typing import NamedTuple

from secretariat.base.formats import phone
from secretariat.base.i18n import _
from secretariat.directory.places import MeetingStep, OneMeeting, Place, Quoted
from secretariat.meetings.rules import MinutesState
from secretariat.search.rules import Fit, Group, Standing
from secretariat.search.rules.excerpts import Marked, best_sentence, line_of, marked, sentences
from secretariat.search.rules.questions import Question

_LONGEST = 300  # letters of a sentence that only stands beside the answer


class Source(NamedTuple):
    """What a passage is part of, as the head of its panel says it; ``minutes`` is their state for a meeting."""

    title: str
    subtitle: str = ""
    minutes: MinutesState | None = None


class Filed(NamedTuple):
    """A page, from 1, of a file that is kept; 0 for the file as a whole."""

    digest: str
    name: str
    page: int = 0


class Passage(NamedTuple):
    """One thing that can be found: a tuple, since they are made and compared by tens of thousands.

    What has a name has a ``title``; a sentence has only its ``text``. ``detail`` is its second line. Searched without
    being shown are ``names`` (others that it has or had), ``codes`` (its numbers, found when typed whole), ``facts``,
    and ``about``: what it belongs to, which tells answers apart and finds none alone. ``phones`` are international,
    each with its sort. ``heading``, ``before`` and ``after`` stand around a paragraph; ``state`` is that of a
    decision.
    """

    group: Group
    place: Place
    source: Source
    title: str = ""
    text: str = ""
    detail: str = ""
    day: date | None = None
    names: tuple[str, ...] = ()
    codes: tuple[str, ...] = ()
    facts: str = ""
    about: str = ""
    phones: tuple[tuple[str, str], ...] = ()
    email: str = ""
    heading: str = ""
    before: str = ""
    after: str = ""
    state: str = ""
    file: Filed | None = None
    standing: Standing = Standing.PRESENT


@dataclass(frozen=True)
class Answer:
    """A passage that answers a question; what is shown of it is worked out when it is looked at."""

    passage: Passage
    question: Question
    group: Group
    fit: Fit

    @cached_property
    def _sentences(self) -> tuple[list[str], int]:
        said = sentences(self.passage.text) or [""]
        return said, best_sentence(said, self.question)

    @property
    def sentence(self) -> str:
        """The one of its text that answers best."""
        said, at = self._sentences
        return said[at]

    @cached_property
    def called(self) -> tuple[str, str]:
        """The telephone that was typed, else the first one, as it is written, and its sort; empty without any."""
        written = [(phone(number), sort, number) for number, sort in self.passage.phones]
        typed = self.question.dialled.lstrip("0")
        return next((each for each in written if typed in each[2]), written[0] if written else ("", "", ""))[:2]

    @cached_property
    def line(self) -> Marked:
        """Its first line."""
        if self.group is Group.PHONES:
            return marked(f"{self.called[0]} · {self.passage.title}", self.question)
        if self.passage.title:
            return marked(self.passage.title, self.question)
        return line_of(self.sentence, self.question)

    @cached_property
    def detail(self) -> Marked:
        """Its second line; it says why something is found that is not called so."""
        passage, question = self.passage, self.question
        usual = marked(passage.detail, question)
        if self.line.marks or usual.marks or not passage.title:
            return usual
        former = (_("formerly {name}", name=name) for name in passage.names)
        for other in (*former, passage.email, self.sentence):
            if (found := line_of(other, question)).marks:
                return marked(f"{passage.detail} · {found.text}", question)
        return usual

    @property
    def around(self) -> tuple[Marked, ...]:
        """The sentence that answers, between the one before and the one after."""
        (said, at), passage = self._sentences, self.passage
        if passage.group is Group.OCCASIONS:  # an agenda, a programme
            return tuple(marked(each[:_LONGEST], self.question) for each in said[max(0, at - 4) :][:8] if each)
        before = said[at - 1] if at else "".join(sentences(passage.before)[-1:])
        after = said[at + 1] if at + 1 < len(said) else "".join(sentences(passage.after)[:1])
        shown = (before[:_LONGEST], said[at], after[:_LONGEST])
        return tuple(marked(each, self.question) for each in shown if each and each != passage.heading)

    @property
    def quotation(self) -> str:
        """The sentence with where it stands, to be pasted elsewhere; of a name, how it is reached."""
        passage = self.passage
        if passage.title:
            return ", ".join(filter(None, (passage.title, passage.detail, self.called[0], passage.email)))
        where = filter(None, (passage.source.title, passage.source.subtitle, passage.heading))
        return _("“{sentence}” ({source})", sentence=self.sentence, source=", ".join(where))

    @property
    def place(self) -> Place:
        """Where it is opened: minutes at the sentence."""
        place = self.passage.place
        if isinstance(place, OneMeeting) and place.step is MeetingStep.MINUTES:
            sentence = self.passage.title or self.sentence
            return replace(place, quoted=Quoted(self.passage.heading, sentence, self.question.text))
        return place


@dataclass(frozen=True, slots=True)
class Section:
    """The best answers of a group, and how many it has in all."""

    group: Group
    answers: tuple[Answer, ...]
    count: int


@dataclass(frozen=True, slots=True, kw_only=True)
class Answers:
    """The groups that have an answer, in the order in which they are shown.

    Where nothing holds what was typed, ``instead`` is what was looked for, and ``question`` is that one.
    """

    question: Question
    sections: tuple[Section, ...] = ()
    instead: str = ""

    @property
    def answers(self) -> list[Answer]:
        """Those of all groups, one after the other."""
        return [answer for section in self.sections for answer in section.answers]


@dataclass(frozen=True, slots=True)
class ToKnow:
    """One line of what to know before answering somebody: its pictogram and tone, what, and when."""

    icon: str
    tone: str
    text: str
    when: str = ""
