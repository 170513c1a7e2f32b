"""Tell whether the user's wording of a fact still states its recorded result or figures."""

from __future__ import annotations

import re
from collections import Counter

from secretariat.features.meetings.minutes.rules.fact_placeholders import MinutesEntry, MinutesEntryKind
from secretariat.features.meetings.minutes.rules.meeting_facts import ElectionFact, ResolutionFact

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


def find_lost_figure(entry: MinutesEntry, before: str, after: str) -> str:
    """Return a recorded date, time or count that an edit removes from an entry's text; empty if there is none."""
    recorded = _count_figures(entry, "\n".join(entry.proposed or entry.blocks))
    return next(iter((recorded & _count_figures(entry, before)) - _count_figures(entry, after)), "")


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
    plain = " ".join(re.sub(r"[*\\]", "", text).split())
    return Counter(re.findall(_FIGURES[entry.kind], plain))


def alters_result(entry: MinutesEntry, wording: str) -> bool:
    """Return whether ``wording`` changes a name, an office, a figure or the outcome of a vote or an election.

    Text may be added before and after them.
    """
    if not isinstance(entry.fact, ResolutionFact | ElectionFact):
        return False
    return _extract_terms("\n".join(entry.proposed or entry.blocks)) not in _extract_terms(wording)


def _extract_terms(text: str) -> str:
    return "".join(f"<{term.lower()}>" for term in _RESULT_TERM.findall(re.sub(r"[*\\]", "", text)))
