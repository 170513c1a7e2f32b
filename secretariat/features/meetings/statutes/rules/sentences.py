"""Define the six sentences of the page « Vos statuts », whose blanks are rules (docs/design/meetings.md#statutes)."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from typing import Any

import msgspec

from secretariat.core.i18n import N_, _
from secretariat.core.structs import Struct
from secretariat.features.association.rules import PARAMETERS, MeetingKind, StatuteParameterSpec
from secretariat.features.association.rules.statutes_in_force import DatedParameter, select_rules_in_force
from secretariat.features.meetings.statutes.rules import blanks
from secretariat.features.meetings.statutes.rules.blanks import Blank, BlankValue

FilledBlanks = Mapping[str, BlankValue]
"""The values of the blanks of a sentence, by their name in its text."""
_BLANK = re.compile(r"\{(\w+)\}")


class StatuteSentence(Struct, frozen=True, kw_only=True):
    """Describe a sentence with blanks. ``silence`` says what applies if the statutes have no such sentence.

    ``otherwise`` maps some values of the first blank to a text with fewer blanks.
    """

    key: str
    title: str
    text: str
    blanks: Mapping[str, Blank]
    silence: str
    kind: MeetingKind = MeetingKind.ORDINARY
    otherwise: Mapping[BlankValue, str] = msgspec.field(default_factory=dict)

    @property
    def names(self) -> tuple[str, ...]:
        """Return the names of the rules that the sentence sets."""
        return tuple(name for blank in self.blanks.values() for name in blank.names)

    def iter_pieces(self, filled: FilledBlanks) -> Iterator[tuple[str, bool]]:
        """Yield the fixed texts and the names of the blanks, in order, each with whether it is a blank."""
        first = filled.get(next(iter(self.blanks)), ())
        for index, piece in enumerate(_BLANK.split(_(self.otherwise.get(first, self.text)))):
            yield piece, index % 2 == 1

    def list_blanks(self, filled: FilledBlanks) -> list[str]:
        """List the blanks that the sentence has, given the value of the first."""
        return [piece for piece, is_blank in self.iter_pieces(filled) if is_blank]


class RecordedSentence(Struct, frozen=True, kw_only=True):
    """Hold the latest rules of a sentence. ``since`` is None if it is unanswered; otherwise no blanks mean silence."""

    filled: FilledBlanks
    article: str
    since: date | None


_SENTENCES = (
    StatuteSentence(
        key="notice",
        title=N_("Notice period"),
        text=N_("Convocations are sent at least {delay} in advance, {mode}."),
        blanks={"delay": blanks.NOTICE_DELAY, "mode": blanks.NOTICE_MODE},
        silence=N_("Reasonable notice is enough. We recommend 15 days."),
    ),
    StatuteSentence(
        key="voters",
        title=N_("Right to vote"),
        text=N_("The voters are {who} {day}."),
        otherwise={(False,): N_("The voters are {who}.")},
        blanks={"who": blanks.VOTERS, "day": blanks.DUES_DAY},
        silence=N_("All members vote, whether they have paid or not."),
    ),
    StatuteSentence(
        key="quorum",
        title=N_("Quorum"),
        text=N_("The assembly may conduct business only if {share} of the {base} are {who}."),
        otherwise={blanks.NO_QUORUM: N_("The assembly may conduct business {share}.")},
        blanks={"share": blanks.QUORUM, "base": blanks.QUORUM_BASE, "who": blanks.QUORUM_PRESENCE},
        silence=N_("There is no quorum. The assembly may decide however many members are present."),
    ),
    StatuteSentence(
        key="proxies",
        title=N_("Proxies"),
        text=N_("A member may be represented by {holder}, who may hold {count}."),
        otherwise={blanks.NO_PROXIES: N_("A member may be represented by {holder}.")},
        blanks={"holder": blanks.PROXY_HOLDER, "count": blanks.PROXY_LIMIT},
        silence=N_("A person may hold any number of proxies."),
    ),
    StatuteSentence(
        key="majority",
        title=N_("Majority"),
        text=N_("Decisions are taken by {share} of the {base}."),
        otherwise={blanks.SIMPLE_MAJORITY: N_("Decisions are taken by {share} (more votes for than against).")},
        blanks={"share": blanks.MAJORITY, "base": blanks.MAJORITY_BASE},
        silence=N_("A decision needs more votes for than against."),
    ),
    StatuteSentence(
        key="term",
        title=N_("Term of office"),
        text=N_("{board} {term}, and renewed {lots}."),
        kind=MeetingKind.BOARD,
        otherwise={(False,): N_("{board} for this association.")},
        blanks={"board": blanks.HAS_BOARD, "term": blanks.TERM, "lots": blanks.LOTS},
        silence=N_("The law does not require a board. If you have one, enter it with the committees."),
    ),
)
SENTENCES: Mapping[str, StatuteSentence] = {sentence.key: sentence for sentence in _SENTENCES}
SENTENCE_RULE_KEYS = frozenset((sentence.kind, name) for sentence in SENTENCES.values() for name in sentence.names)
"""The (meeting kind, rule name) pairs that the sentences record."""


def list_other_rules(kind: MeetingKind) -> list[StatuteParameterSpec]:
    """List the rules of a kind of meeting that no sentence sets."""
    return [rule for rule in PARAMETERS if kind in rule.kinds and (kind, rule.name) not in SENTENCE_RULE_KEYS]


def read_sentence(
    sentence: StatuteSentence, recorded: Sequence[DatedParameter], board: Mapping[str, Any]
) -> RecordedSentence:
    """Fill a sentence from its latest rules, even if not in force yet. ``board`` holds the term stored on the board."""
    latest = select_rules_in_force(recorded, sentence.kind, date.max)
    rules = [latest[name] for name in sentence.names if name in latest]
    values = {rule.name: rule.value for rule in rules if not rule.is_silent}

    filled = {}
    if values:
        filled = {key: blank.find_value({**board, **values}, sentence.kind) for key, blank in sentence.blanks.items()}
    return RecordedSentence(
        filled={key: filled[key] for key in sentence.list_blanks(filled) if key in filled},
        article=next((rule.article for rule in rules if rule.article), ""),
        since=max((rule.effective_on for rule in rules), default=None),
    )
