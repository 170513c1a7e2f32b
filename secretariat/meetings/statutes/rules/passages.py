"""The passage of the statutes that speaks of a question, and what it seems to say: a proposal, never an answer."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from secretariat.association.rules import MeetingKind
from secretariat.meetings.statutes.rules import UNSAID, Blank, Filled, Line, Question, Value
from secretariat.meetings.statutes.rules.blanks import ASKING, BUT_ELECTIONS, NOBODY

_HEADING = re.compile(r"\s*art(?:icle|\.)\s*(\d+(?:[.-]\d+)*(?: (?:bis|ter|quater))?|premier|[ivx]+)(?:er)?\b(.*)")
_END = re.compile(r"(?<=[.;!?])(?<!art\.)\s+(?=[A-ZÀ-ÖØ-Ý«•–-])")
_TITLE = 70  # what follows the number of an article is its title, unless it is longer
_LONGEST = 600
_DECIDING = "decision|decide|deliber|resolution|statu|preponderante"


@dataclass(frozen=True, slots=True, kw_only=True)
class Sentence:
    """One sentence of the statutes; ``page`` counts from 1, ``heading`` is the title of its article, plain."""

    text: str
    page: int
    article: str
    heading: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Passage:
    """Where the statutes speak of a question; ``marks`` are the (start, end) of the words that fill ``blanks``."""

    text: str
    page: int
    article: str
    blanks: Mapping[str, Value]
    added: Mapping[str, Filled]  # the other lines of the question that it says
    marks: tuple[tuple[int, int], ...]

    def filling(self, line: Line, known: Filled) -> dict[str, Value]:
        """The blanks as they were read; one that was not says nothing where it can, else what was ``known``."""
        unsaid = {key: (UNSAID,) for key, blank in line.blanks.items() if (UNSAID,) in blank.options}
        return {**known, **unsaid, **self.blanks}


def plain(text: str) -> str:
    """In lower case and without accents, letter for letter, so that a place in it is the same place in the text."""
    return "".join("'" if each == "’" else unicodedata.normalize("NFD", each)[0].lower()[0] for each in text)


def sentences_of(pages: Sequence[str]) -> list[Sentence]:
    """The sentences of a text, each with its article; one that runs over the foot of a page stays whole."""
    found: list[Sentence] = []
    article, heading, begun, begun_on = "", "", "", 1

    def end(*, is_whole: bool) -> str:
        parts = _END.split(begun)
        rest = "" if is_whole else parts.pop()
        for each in filter(None, parts):
            found.append(Sentence(text=each[:_LONGEST], page=begun_on, article=article, heading=heading))
        return rest

    for page, line in _lines(pages):
        head = _HEADING.match(plain(line))
        if head and line[0] == "A":  # not « article 12 » at the beginning of a line in mid-sentence
            end(is_whole=True)
            is_title = len(head[2]) <= _TITLE
            article = "1" if head[1] == "premier" else line[head.start(1) : head.end(1)]
            heading, begun, begun_on = head[2] if is_title else "", "" if is_title else line[head.start(2) :], page
            continue
        begun_on = begun_on if begun else page
        begun = f"{begun} {line}".strip()
        count = len(found)
        begun = end(is_whole=False)[-4 * _LONGEST :]
        begun_on = page if len(found) > count else begun_on
    end(is_whole=True)
    return found


def _lines(pages: Sequence[str]) -> Iterator[tuple[int, str]]:
    for page, text in enumerate(pages, start=1):
        for line in unicodedata.normalize("NFC", text).splitlines():
            if line.strip():
                yield page, " ".join(line.split())


def passage_of(question: Question, sentences: Sequence[Sentence]) -> Passage | None:
    """Of the sentences about the right kind of meeting, the first of those that fill most blanks.

    What an extraordinary assembly does for want of a quorum is taken only where nothing is said of an ordinary one.
    """
    cue = re.compile(question.cue)
    about = [each for each in sentences if _is_about(question, each) and cue.search(plain(each.text))]
    if question.key == "second":
        about = [each for each in about if not _is_grave(each)] or about
    found = [_read(question, each) for each in about]
    if question.key == "secret":
        found = _on_request(found)
    best = max(found, key=lambda each: len(each.blanks), default=None)
    if best is not None:
        for each in found if question.is_scattered else _sequels(question, best, sentences):
            is_more = each.blanks.keys() - best.blanks.keys() or each.added.keys() - best.added.keys()
            if is_more and each.article == best.article:
                best = _joined(best, each)
    return best


def _sequels(question: Question, passage: Passage, sentences: Sequence[Sentence]) -> Iterator[Passage]:
    """« Ils sont élus pour… » goes on with a passage only as long as nobody else was spoken of."""
    is_near = False
    for each in sentences if question.sequel else ():
        text = plain(each.text)
        goes_on = bool(re.search(question.sequel, text) and (is_near or re.match("les? .*(?:admin|conseil)", text)))
        if goes_on:
            yield _read(question, each)
        is_near = goes_on or each.text == passage.text


def _on_request(found: Sequence[Passage]) -> list[Passage]:
    """Who obtains a secret ballot is read only where one is asked for; « nobody », only if that is nowhere."""
    asking = [each for each in found if re.search(ASKING, plain(each.text))]
    passages = []
    for each in (*asking, *(each for each in found if each not in asking)):
        holds = not asking if NOBODY in each.blanks.values() else each in asking
        passages.append(each if holds else replace(each, blanks={}, marks=each.marks if each.added else ()))
    return passages


def _joined(first: Passage, second: Passage) -> Passage:
    before = f"{first.text} […] "
    return replace(
        first,
        text=before + second.text,
        blanks={**second.blanks, **first.blanks},
        added={**second.added, **first.added},
        marks=(*first.marks, *((start + len(before), end + len(before)) for start, end in second.marks)),
    )


def _is_grave(sentence: Sentence) -> bool:
    words = f"{sentence.heading} {plain(sentence.text)}"
    return bool(re.search("extraordinaire|modifi.*statuts|statuts.*modifi", words))


def _is_about(question: Question, sentence: Sentence) -> bool:
    text, heading = re.sub(f"{BUT_ELECTIONS}[^,;]*", "", plain(sentence.text)), sentence.heading
    of_board = bool(re.search("conseil|bureau|administrat", heading)) and "assemblee" not in heading
    of_board = of_board or ("assemblee" not in f"{heading} {text}" and bool(re.search("conseil|bureau", text)))
    if question.main.kind is MeetingKind.BOARD:
        return of_board or (question.key != "board_meeting" and "conseil" in text)
    is_grave = _is_grave(sentence)
    is_second = bool(re.search("seconde|deuxieme|nouveau|cette fois|nouvelle assemblee|convoque une autre", text))
    if of_board or ("dissol" in heading and "modifi" not in heading):
        return False
    is_of_people = re.search(r"\b(?:candidat|elue?s?\b|elit\b|elire|election)", text)
    if question.key in ("majority", "change", "tie") and is_of_people and not re.search(_DECIDING, text):
        return False
    if question.key.endswith(("quorum", "notice")) and is_second:
        return False
    return is_grave if question.main.kind is MeetingKind.EXTRAORDINARY else not is_grave or question.key == "second"


def _read(question: Question, sentence: Sentence) -> Passage:
    text = plain(sentence.text)
    read: dict[str, dict[str, Value]] = {}
    marks = []
    for line in question.lines if question.is_scattered else (question.main,):
        for key, blank in line.blanks.items():
            if found := _meant(blank, text):
                read.setdefault(line.key, {})[key] = found[0]
                marks.append(found[1])
    return Passage(
        text=sentence.text,
        page=sentence.page,
        article=sentence.article,
        blanks=read.pop(question.main.key, {}),
        added=read,
        marks=tuple(sorted(marks)),
    )


def _meant(blank: Blank, text: str) -> tuple[Value, tuple[int, int]] | None:
    """The option whose words come first; the longest of those that overlap: « deux tiers » before « tiers »."""
    cues = ((value, blank.cue(value)) for value in blank.options)
    found = [(value, at.span()) for value, cue in cues if cue and (at := re.search(rf"\b(?:{cue})(?!\w)", text))]
    if not found:
        return None
    _start, first_end = min(span for _value, span in found)
    return max((each for each in found if each[1][0] < first_end), key=lambda each: each[1][1] - each[1][0])
