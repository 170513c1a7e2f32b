"""Tell whether the user's wording of a vote or an election still states its recorded result."""

from __future__ import annotations

import re

from secretariat.features.meetings.minutes.rules.fact_placeholders import MinutesEntry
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


def alters_result(entry: MinutesEntry, wording: str) -> bool:
    """Return whether ``wording`` changes a name, an office, a figure or the outcome of a vote or an election.

    Text may be added before and after them.
    """
    if not isinstance(entry.fact, ResolutionFact | ElectionFact):
        return False
    return _extract_terms("\n".join(entry.proposed or entry.blocks)) not in _extract_terms(wording)


def _extract_terms(text: str) -> str:
    return "".join(f"<{term.lower()}>" for term in _RESULT_TERM.findall(re.sub(r"[*\\]", "", text)))
