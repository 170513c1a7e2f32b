"""Find the passage of the statutes that answers a question, and extract suggested values from it.

The values are only suggestions for the user to confirm.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import NamedTuple

from secretariat.features.association.rules import MeetingKind
from secretariat.features.meetings.statutes.rules.interview import (
    UNSPECIFIED,
    BlankValue,
    FilledBlanks,
    FillInSentence,
    SentenceBlank,
    StatuteQuestion,
)
from secretariat.features.meetings.statutes.rules.question_blanks import (
    EXCEPT_ELECTIONS_PATTERN,
    NO_REQUESTERS,
    REQUEST_PATTERN,
)
from secretariat.features.meetings.statutes.rules.sentence_splitting import StatutesSentence, lower_without_accents

_DECISION_PATTERN = "decision|decide|deliber|resolution|statu|preponderante"
_DEMAND = re.compile(
    r"\b(?:a|sur) (?:la |l')?(?:demande|requete|proposition|initiative)\b"
    r".*?(?=[,;.]| a la majorite| par l[ea]\b| et (?:doi|ne |statu|deliber|adopt)|$)"
    r"|[^,;]*\b(?:(?:peu(?:t|vent)|le|font la) (?:demand|exig|reclam)|demandee? par)[^,;]*"
)
_CONVENING = re.compile(
    r"\bl[ea]\b[^,;]{0,40} convoque\b(?! (?:par|a|de|une autre)\b)"
    r"|convo(?:qu|cation).*?(?=;|\b(?:presidee?|close|cloturee?|levee|fixee?|arretee?|etablie?|a defaut)\b|$)"
)
_LARGER_NUMBER = re.compile(r"(?:\b(?:dix|vingt|trente|quarante|cinquante|soixante)[ -](?:et[ -])?|\d[,.])$")
_QUALIFIER = re.compile(r"(?: \w+)? (?:ouvr|qualifi|renforc)|,? \(?y compris")
_MORE_THAN = re.compile(r"\b(?:plus|superieure?)(?: de| d'| a)? ?$")
_OTHER_FIGURE = re.compile(r"\+|%|\bplus (?:une?|1)\b|pour cent|\d/\d\b(?!/)|iemes\b|\bminimum de|\bau moins \d")
# A sentence that mentions a second option for one of these blanks leaves its value in doubt.
_SINGLE_OPTION_BLANKS = ("organ", "share", "delay", "count", "what")


class _OptionMatch(NamedTuple):
    """Hold an option of a blank, and the offsets of the words that mention it."""

    value: BlankValue
    start: int
    end: int


@dataclass(frozen=True, slots=True, kw_only=True)
class StatutesPassage:
    """Hold the excerpt of the statutes that answers a question, with the values extracted from it.

    ``marks`` are the (start, end) offsets in ``text`` of the words that gave the values. ``doubtful`` names
    the blanks that the passage speaks of in words that were only partly understood: the user must choose them.
    """

    text: str
    page: int
    article: str
    blanks: Mapping[str, BlankValue]
    added: Mapping[str, FilledBlanks]  # Values found for the question's optional sentences, by sentence key.
    marks: tuple[tuple[int, int], ...]
    doubtful: frozenset[str] = frozenset()

    def fill_blanks(self, line: FillInSentence, defaults: FilledBlanks) -> dict[str, BlankValue]:
        """Return the values of a sentence's blanks, preferring those extracted from the passage.

        A blank that was not found is left unspecified if it allows that, else taken from ``defaults``.
        """
        unspecified = {key: (UNSPECIFIED,) for key, blank in line.blanks.items() if (UNSPECIFIED,) in blank.options}
        return {**defaults, **unspecified, **self.blanks}


def find_statutes_passage(question: StatuteQuestion, sentences: Sequence[StatutesSentence]) -> StatutesPassage | None:
    """Find the passage of the statutes that best answers a question, or None.

    Among the sentences about the right kind of meeting, the first that fills the most blanks wins. A second-assembly
    rule for extraordinary assemblies is used only if there is none for ordinary ones.
    """
    cue = re.compile(question.cue)
    relevant = [
        sentence
        for sentence in sentences
        if _is_relevant(question, sentence) and cue.search(_hide_demands(question, sentence.text))
    ]
    if question.key == "second":
        relevant = [sentence for sentence in relevant if not _concerns_extraordinary_assembly(sentence)] or relevant

    passages = [_parse_passage(question, sentence) for sentence in relevant]
    if question.key == "secret":
        passages = _filter_secret_ballot_values(passages)

    best = max(passages, key=lambda passage: len(passage.blanks) + len(passage.doubtful), default=None)
    if best is None:
        return None

    related = passages if question.is_scattered else _iter_continuations(question, best, sentences)
    for passage in related:
        adds_values = passage.blanks.keys() - best.blanks.keys() or passage.added.keys() - best.added.keys()
        if adds_values and passage.article == best.article:
            best = _join_passages(best, passage)
    return best


def _hide_demands(question: StatuteQuestion, text: str) -> str:
    """Lower-case a text and blank out who may demand a meeting, which is neither a convener, quorum nor majority."""
    text = lower_without_accents(text)
    return text if question.key == "secret" else _DEMAND.sub(lambda match: " " * len(match[0]), text)


def _keep_convening_clauses(text: str) -> str:
    """Blank out all but the clauses that say who convenes, since a sentence may also say who chairs or closes."""
    clauses = ""
    for match in _CONVENING.finditer(text):
        clauses = clauses.ljust(match.start()) + match[0]
    return clauses


def _iter_continuations(
    question: StatuteQuestion, passage: StatutesPassage, sentences: Sequence[StatutesSentence]
) -> Iterator[StatutesPassage]:
    """Yield the sentences that continue a passage (« Ils sont élus pour… ») on the same subject."""
    if not question.sequel:
        return

    is_near = False
    for sentence in sentences:
        text = lower_without_accents(sentence.text)
        is_about_board = re.match("les? .*(?:admin|conseil)", text) is not None
        is_continuation = re.search(question.sequel, text) is not None and (is_near or is_about_board)
        if is_continuation:
            yield _parse_passage(question, sentence)
        is_near = is_continuation or sentence.text == passage.text


def _filter_secret_ballot_values(candidates: Sequence[StatutesPassage]) -> list[StatutesPassage]:
    """Keep the values only of passages that mention a request for a secret ballot.

    The value « nobody » is kept only if no passage mentions such a request.
    """
    with_request = [
        passage for passage in candidates if re.search(REQUEST_PATTERN, lower_without_accents(passage.text))
    ]
    without_request = [passage for passage in candidates if passage not in with_request]

    passages = []
    for passage in (*with_request, *without_request):
        says_nobody = NO_REQUESTERS in passage.blanks.values()
        is_valid = not with_request if says_nobody else passage in with_request
        if is_valid:
            passages.append(passage)
        else:
            passages.append(replace(passage, blanks={}, marks=passage.marks if passage.added else ()))
    return passages


def _join_passages(first: StatutesPassage, second: StatutesPassage) -> StatutesPassage:
    prefix = f"{first.text} […] "
    return replace(
        first,
        text=prefix + second.text,
        blanks={**second.blanks, **first.blanks},
        added={**second.added, **first.added},
        marks=(*first.marks, *((start + len(prefix), end + len(prefix)) for start, end in second.marks)),
    )


def _concerns_extraordinary_assembly(sentence: StatutesSentence) -> bool:
    text = f"{sentence.heading} {lower_without_accents(sentence.text)}"
    return bool(re.search("extraordinaire|modifi.*statuts|statuts.*modifi", text))


def _concerns_board(heading: str, text: str) -> bool:
    """Return whether a sentence is about the board or the bureau rather than an assembly."""
    if "assemblee" in heading:
        return False
    if re.search("conseil|bureau|administrat", heading):
        return True
    return "assemblee" not in text and re.search("conseil|bureau", text) is not None


def _is_relevant(question: StatuteQuestion, sentence: StatutesSentence) -> bool:
    """Return whether a sentence is about the kind of meeting, and of decision, that a question asks about."""
    text = re.sub(f"{EXCEPT_ELECTIONS_PATTERN}[^,;]*", "", lower_without_accents(sentence.text))
    heading = sentence.heading
    concerns_board = _concerns_board(heading, text)

    if question.main.kind is MeetingKind.BOARD:
        if question.key == "board_meeting":
            is_bureau_only = "bureau" in f"{heading} {text}" and "conseil" not in f"{heading} {text}"
            return concerns_board and not is_bureau_only
        return concerns_board or "conseil" in text

    if concerns_board or ("dissol" in heading and "modifi" not in heading):
        return False

    is_about_election = re.search(r"\b(?:candidat|elue?s?\b|elit\b|elire|election)", text)
    if question.key in ("majority", "change", "tie") and is_about_election and not re.search(_DECISION_PATTERN, text):
        return False

    is_second = re.search("seconde|deuxieme|nouveau|cette fois|nouvelle assemblee|convoque une autre", text)
    if question.key.endswith(("quorum", "notice")) and is_second:
        return False

    is_extraordinary = _concerns_extraordinary_assembly(sentence)
    if question.main.kind is MeetingKind.EXTRAORDINARY:
        return is_extraordinary
    return not is_extraordinary or question.key == "second"


def _parse_passage(question: StatuteQuestion, sentence: StatutesSentence) -> StatutesPassage:
    text = _hide_demands(question, sentence.text)
    if question.key == "convener":
        text = _keep_convening_clauses(text)

    doubtful = set()
    values_by_line: dict[str, dict[str, BlankValue]] = {}
    marks = []
    searched_lines = question.lines if question.is_scattered else (question.main,)
    for line in searched_lines:
        for key, blank in line.blanks.items():
            match = _match_option(blank, text)
            if match is None:
                continue
            if _is_understood(key, blank, text, match):
                values_by_line.setdefault(line.key, {})[key] = match.value
            elif line is question.main:
                doubtful.add(key)
            marks.append((match.start, match.end))

    return StatutesPassage(
        text=sentence.text,
        page=sentence.page,
        article=sentence.article,
        blanks=values_by_line.pop(question.main.key, {}),
        added=values_by_line,
        marks=tuple(sorted(marks)),
        doubtful=frozenset(doubtful),
    )


def _is_understood(key: str, blank: SentenceBlank, text: str, match: _OptionMatch) -> bool:
    """Return whether the matched words say all about a blank: no other value, nothing that alters the figure."""
    before = text[: match.start]
    after = text[match.end :]
    rest = before.ljust(match.end) + after

    if key in _SINGLE_OPTION_BLANKS and _match_option(blank, rest):
        return False
    if blank.is_closed:
        return True
    if _LARGER_NUMBER.search(before) or _QUALIFIER.match(after):
        return False
    return key != "share" or not (_MORE_THAN.search(before) or _OTHER_FIGURE.search(rest))


def _match_option(blank: SentenceBlank, text: str) -> _OptionMatch | None:
    """Return the option mentioned first in a text, or None.

    Among overlapping matches the longest wins: « deux tiers » over « tiers ».
    """
    matches = []
    for value in blank.options:
        cue = blank.cue(value)
        found = re.search(rf"\b(?:{cue})(?!\w)", text) if cue else None
        if found:
            matches.append(_OptionMatch(value, found.start(), found.end()))
    if not matches:
        return None

    first = min(matches, key=lambda match: (match.start, match.end))
    overlapping = [match for match in matches if match.start < first.end]
    return max(overlapping, key=lambda match: match.end - match.start)
