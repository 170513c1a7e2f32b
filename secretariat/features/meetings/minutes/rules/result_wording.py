"""Compare the user's wording of a fact with its recorded result and figures, and find the field that she edits."""

from __future__ import annotations

import re
from collections import Counter
from dataclasses import dataclass

from secretariat.core.name_comparison import is_named_in
from secretariat.features.meetings.minutes.rules.fact_placeholders import MinutesEntry
from secretariat.features.meetings.minutes.rules.meeting_facts import ElectionFact, ResolutionFact
from secretariat.features.meetings.rules.minutes_structure import MinutesEntryKind
from secretariat.features.meetings.rules.vote_enums import BallotChoice

# Stems leave the user free to change a word's gender or number.
_RESULT_TERM = re.compile(
    r"""
    \d+
    | \b(?i:adopt|reje|retir|withdr|unanim|abstention|pr[ée]sident|trésori|treasurer|secr[ée]ta|vice|adjoint)
    | \b(?i:non|pas|not|pour|contre|against|aucune|une(?=\s(?:voix|contre|abstention)))\b
    | (?<=[\w,][ \u00a0-])[A-ZÀ-Þ][\w’']+  # a name within a sentence
    | \b[A-ZÀ-Þ]\w+(?=[ \u00a0-][A-ZÀ-Þ])  # a first name that starts one
    """,
    re.VERBOSE,
)

# A capitalised word after another one, such as a first name or a civility.
_NAME = re.compile(r"(?:\bM\.|\b[A-ZÀ-Þ]\w+) (?=([A-ZÀ-Þ]\w+))")
_DATE_OR_TIME = (
    r"\d+(?:er)?\s(?:janv|févr|mars|avr|mai|juin|juil|août|sept|oct|nov|déc)\w*(?:\s\d+)?|\d+\sh\b(?:\s\d+)?"
)
_COUNT = r"\d+|\bune?(?=\s(?:membre|représent|excus|absent|voix))|(?:pas\s|non\s)?atteint|moitié|tiers|quart"
# The figures of each kind of entry. The numbers of an address are not among them.
_FIGURES = {
    MinutesEntryKind.OPENING: _DATE_OR_TIME,
    MinutesEntryKind.CONVOCATION: _DATE_OR_TIME,
    MinutesEntryKind.ATTENDANCE: _COUNT,
    MinutesEntryKind.MOVEMENT: _DATE_OR_TIME,
    MinutesEntryKind.PAUSE: _DATE_OR_TIME,
    MinutesEntryKind.END: _DATE_OR_TIME,
}
_WORDS_AFTER_COUNT = {
    BallotChoice.FOR: r"voix\spour|voix\)",
    BallotChoice.AGAINST: r"(?:voix\s)?contre",
    BallotChoice.ABSTENTION: "abstention",
    BallotChoice.BLANK: "blanc",
    BallotChoice.NULL: "nul",
}


@dataclass(slots=True)
class FieldEdit:
    """Hold what the user is typing over a printed field: its text ``before`` and ``after`` the caret."""

    key: str
    before: str
    after: str


def find_field_edit(entry: MinutesEntry, text: str, start: int, end: int, typed: str) -> FieldEdit | None:
    """Return the edit that replaces ``text[start:end]`` with ``typed``; None unless it lies within one field."""
    if isinstance(entry.fact, ResolutionFact):
        for key, (first, last) in _locate_vote_counts(entry.fact, text).items():
            if first <= start and end <= last:
                return FieldEdit(key, text[first:start] + typed, text[end:last])

    position = 0
    for field in entry.fields:
        words = r"\s".join(map(re.escape, field.text.split()))
        if match := re.compile(rf"\b{words}(?!\w)").search(text, position):
            position = match.end()
            if match.start() <= start and end <= position:
                return FieldEdit(field.key, text[match.start() : start] + typed, text[end:position])
    return None


def _locate_vote_counts(fact: ResolutionFact, text: str) -> dict[str, tuple[int, int]]:
    """Map the fields of a vote's form to their spans in ``text``; empty if the printed counts are computed sums."""
    if fact.tally is None or fact.tally != fact.in_room or fact.colleges or fact.roll_call:
        return {}

    spans = {}
    for choice, words in _WORDS_AFTER_COUNT.items():
        count = fact.tally.get_votes(choice)
        number = {0: "aucune", 1: "une?"}.get(count, str(count))
        # The result follows the voted text, which may hold the same words.
        if matches := list(re.finditer(rf"\b{number}(?=\s(?:{words}))", text)):
            spans[f"{choice.value}_0"] = matches[-1].span()  # The key ends with the rank of the college.
    return spans


def find_lost_figure(entry: MinutesEntry, before: str, after: str) -> str:
    """Return a recorded date, time, count or signer's name that an edit removes from an entry's text, if any."""
    recorded = _count_figures(entry, "\n".join(entry.proposed or entry.blocks))
    figures = (recorded & _count_figures(entry, before)) - _count_figures(entry, after)
    names = _find_signers(entry, before) - _find_signers(entry, after)
    return next(iter((*figures, *sorted(names))), "")


def replaces_signer(entry: MinutesEntry) -> bool:
    """Return whether a reworded entry lacks the name of the chair or secretary and gives another name."""
    if entry.proposed is None:
        return False
    proposed = "\n".join(entry.proposed)
    written = "\n".join(entry.blocks)
    if _find_signers(entry, proposed) <= _find_signers(entry, written):
        return False
    return any(not is_named_in(name, proposed) for name in _NAME.findall(_to_plain_text(written)))


def _find_signers(entry: MinutesEntry, text: str) -> set[str]:
    plain = _to_plain_text(text)
    names = (field.text for field in entry.fields if field.is_name)
    return {name for name in names if re.search(rf"{re.escape(name)}(?!\w)", plain, re.IGNORECASE)}


def _to_plain_text(markdown: str) -> str:
    return " ".join(re.sub(r"[*\\]", "", markdown).split())


def replaces_figure(entry: MinutesEntry) -> bool:
    """Return whether a reworded entry lacks a recorded figure and gives another. Either alone is harmless."""
    if entry.proposed is None:
        return False
    recorded = _count_figures(entry, "\n".join(entry.proposed))
    written = _count_figures(entry, "\n".join(entry.blocks))
    return bool(recorded - written and written - recorded)


def _count_figures(entry: MinutesEntry, text: str) -> Counter[str]:
    if entry.kind not in _FIGURES:
        return Counter()
    return Counter(re.findall(_FIGURES[entry.kind], _to_plain_text(text)))


def alters_result(entry: MinutesEntry, wording: str) -> bool:
    """Return whether ``wording`` changes a name, an office, a figure or the outcome of a vote or an election.

    Text may be added before and after them.
    """
    if not isinstance(entry.fact, ResolutionFact | ElectionFact):
        return False
    return _extract_terms("\n".join(entry.proposed or entry.blocks)) not in _extract_terms(wording)


def _extract_terms(text: str) -> str:
    return "".join(f"<{term.lower()}>" for term in _RESULT_TERM.findall(re.sub(r"[*\\]", "", text)))
