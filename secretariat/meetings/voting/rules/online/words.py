"""What the words of a file mean: which vote a title names, which answer a cell gives. What is unknown is asked."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import NamedTuple

from secretariat.base.i18n import _
from secretariat.interchange.layout import folded_words
from secretariat.meetings.voting.rules.online.hours import is_day
from secretariat.meetings.voting.rules.online.polls import ABSTENTION, AGAINST, BLANK, FOR, NULL, Poll

_SAID = {
    FOR: "pour, for, oui, yes, favorable, approuve, j approuve, d accord, in favour, agree, je vote pour, vote pour, "
    "oui j approuve, j accepte",
    AGAINST: "contre, against, non, no, defavorable, rejette, je rejette, refuse, je refuse, je n approuve pas, "
    "n approuve pas, pas d accord, disagree, je vote contre, vote contre, non je n approuve pas",
    ABSTENTION: "abstention, abstentions, abstain, je m abstiens, m abstiens, s abstient",
    BLANK: "blanc, blancs, blank, vote blanc, bulletin blanc",
    NULL: "nul, nuls, null, vote nul",
}
_WORDS = {word: key for key, words in _SAID.items() for word in words.split(", ")}
_SIGNS = {**dict.fromkeys("✔✓✅☑", FOR), **dict.fromkeys("❌✘✗", AGAINST)}
_TICKED = {
    **dict.fromkeys(("x", "1", "y", "true", "vrai", "a vote", "vote", "voted", "coche", "signe"), True),
    **dict.fromkeys(("0", "n", "n a", "false", "faux", "absent", "absente", "n a pas vote", "not voted"), False),
}
_NAMED = re.compile(r"\b(?:resolution|motion|scrutin|vote|r) ?(?:n|no|numero)? ?0*(\d{1,2})\b")
_RANKED = re.compile(r"^(?:(?:question|point|q) ?(?:n|no|numero)? ?)?0*(\d{1,2})\b")
_COMMON = frozenset(
    ("resolution", "question", "vote", "pour", "avec", "dans", "approbation", "approuvez", "vous", "adoption", "voulez")
)
_INNER = re.compile(r"(.*?)\s*\[(.*)\]|(.*?)\s*\((.*)\)")
_LETTER = re.compile(r"(?:(?:version|proposition|proposal|option) )?([a-h])")
_CODE = re.compile(r"(?:A[O0]?|SQ)?0*([0-9]{1,2})")
NOTHING = "-"
"""What a word means that is no answer."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Ask:
    """One thing that only the user can tell: ``text`` means one of the ``options``, pairs of a value and its words.

    The answer is given under ``key``; ``proposal`` is None where nothing speaks for an option.
    """

    key: str
    text: str
    options: tuple[tuple[str, str], ...]
    proposal: str | None = None


class Target(NamedTuple):
    """What a title names: a vote by its key, and « r12:A » where it is about one of its subjects.

    « Question 2 » ``is_rank``: it tells a place in the tool, which may have been given some of the votes only.
    """

    value: str
    is_sure: bool = True
    is_rank: bool = False


def folded(text: str) -> str:
    """A text without accents, case and punctuation."""
    return " ".join(folded_words(text.lower()))


def choice_of(cell: str) -> str | None:
    """The key of the choice that a cell writes; None when it is no known word."""
    return _WORDS.get(folded(cell)) or _SIGNS.get(cell.strip().rstrip("\ufe0f"))


def is_ticked(cell: str) -> bool | None:
    """Whether a cell says yes; None when it says neither yes nor no."""
    if not cell or is_day(cell):
        return bool(cell)
    return {FOR: True, AGAINST: False}.get(choice_of(cell) or "", _TICKED.get(folded(cell)))


def is_code(cell: str) -> bool:
    """Whether a cell is the code of an answer, such as « AO01 »."""
    return _CODE.fullmatch(cell) is not None


def subject_of(poll: Poll, text: str) -> str | None:
    """The key of the one candidate, proposal or choice that a text names."""
    said = folded(text)
    own = [key for key, name in poll.subjects.items() if folded(name) == said]
    if len(own) == 1:
        return own[0]
    if choice := choice_of(text):
        choice = BLANK if choice == ABSTENTION and poll.seats is not None else choice
        return choice if choice in poll.subjects or choice in poll.others else None
    if poll.is_plain or not said:
        return None
    if poll.seats is None:
        letter = _LETTER.fullmatch(folded(re.split(r"[.:)–—]| - ", text)[0]))
        return letter[1].upper() if letter and letter[1].upper() in poll.subjects else None
    there = set(said.split())
    names = {key: set(folded(name).split()) for key, name in poll.subjects.items()}
    firms = {key: set(folded(poll.seats.organisations.get(int(key), "")).split()) for key in names}
    for found in (
        [key for key, name in names.items() if name and name <= there <= name | firms[key] | {"m", "mme", "liste"}],
        [key for key, firm in firms.items() if firm == there],
    ):
        if len(found) == 1:
            return found[0]
    return None


def target_of(text: str, polls: Sequence[Poll]) -> Target | None:
    """What a header or a cell is about: by the number of a resolution, then by the words of a title."""
    parted = _INNER.fullmatch(text)
    outer, inner = (parted[1] or parted[3] or "", parted[2] or parted[4] or "") if parted else (text, "")
    named = _poll_of(outer, polls) or _poll_of(text, polls)
    among = [poll for poll in polls if (poll.key == named.value if named else not poll.is_plain and poll.is_open)]
    pieces = (inner, text.rpartition(":")[2].strip(), text)
    for piece in filter(None, pieces):
        found = [f"{poll.key}:{key}" for poll in among if (key := subject_of(poll, piece))]
        if len(found) == 1:
            return Target(found[0], named is None or named.is_sure)
    is_one_of_several = named is not None and bool(parted and parted[2]) and not among[0].is_plain
    return named._replace(is_sure=False) if named and is_one_of_several else named


def topic_of(header: str, cell: str) -> str:
    """The title in a cell; a bare number is that of a resolution or of a question, as its header says."""
    return f"{header} {cell}" if cell.isdecimal() else cell


def names_number(text: str) -> bool:
    """Whether a text says which resolution it is about by a number, whether there is such a one or not."""
    return _NAMED.search(" ".join(folded_words(text))) is not None


def _poll_of(text: str, polls: Sequence[Poll]) -> Target | None:
    said = " ".join(folded_words(text))
    there = set(said.split())
    shares = {poll.key: _share(poll, there) for poll in polls}
    best = max(shares.values(), default=0.0)
    worded = [key for key, share in shares.items() if share == best and share >= 0.5]
    explicit = _NAMED.search(said)
    found = explicit or _RANKED.search(said)
    numbered = next((poll.key for poll in polls if found and poll.number == int(found[1])), None)
    if numbered and (not worded or numbered in worded):
        return Target(numbered) if explicit or worded else Target(numbered, is_sure=False, is_rank=True)
    if len(worded) != 1:
        return None
    return Target(worded[0], is_sure=not (numbered or explicit))


def _share(poll: Poll, there: set[str]) -> float:
    """How much of a title is there; a year, then the length, tell two titles of the same words apart."""
    words = folded_words(poll.title)
    telling = {word for word in words if len(word) > 3 and word not in _COMMON and not word.isdecimal()} or set(words)
    years = any(word in there for word in words if word.isdecimal())
    common = len(telling & there)
    return common / len(telling) + years / 10 + common / 1000 if telling else 0.0


def targets(polls: Sequence[Poll], *, is_short: bool = False) -> tuple[tuple[str, str], ...]:
    """All that a column or a title may be about, in words."""
    whole = [(poll.key, poll.name if is_short else poll.full_name) for poll in polls]
    return (
        *whole,
        *(
            (f"{poll.key}:{key}", name if poll.seats is not None else f"{poll.name} · {poll.boxes.get(key, key)}")
            for poll in polls
            for key, name in (poll.subjects | poll.others).items()
        ),
    )


class Translator:
    """Reads cells with what the user said of unknown words, and gathers in ``asks`` those that remain."""

    def __init__(self, meanings: Mapping[str, str]) -> None:
        self._meanings = meanings
        self._known: dict[tuple[str, str, str], tuple[str, ...] | None] = {}
        self.asks: dict[str, Ask] = {}
        self.used: dict[str, str] = {}
        """The words that were read as the user said, with what they mean."""

    def keys(self, poll: Poll, subject: str, cell: str, *, shown: str = "") -> tuple[str, ...] | None:
        """What a cell about a poll, or about one of its subjects, ticks; None when it is not understood.

        A word that is ``shown`` otherwise means something in this poll only.
        """
        place = poll.key, subject, cell
        if place not in self._known:
            self._known[place] = self._keys(poll, subject, cell, shown) if cell else ()
        return self._known[place]

    def says_yes(self, cell: str) -> bool | None:
        """Whether a cell ticks its column; None when it is not understood."""
        found = is_ticked(cell)
        if found is not None:
            return found
        said = self._said("tick", cell, cell, {FOR: _("Yes"), AGAINST: _("No")})
        return None if said is None else said == FOR

    def _keys(self, poll: Poll, subject: str, cell: str, shown: str) -> tuple[str, ...] | None:
        if subject and (grades := poll.grades(subject) if subject in poll.subjects else {}):
            return self._grade(poll, grades, cell, shown)
        if subject:
            ticked = self.says_yes(cell)
            return None if ticked is None else (subject,) * ticked
        options = poll.others if poll.is_by_mentions else poll.subjects | poll.others
        is_several = poll.seats is not None and subject_of(poll, cell) is None
        found = []
        for piece in filter(None, map(str.strip, re.split(r"[;,|\n]", cell))) if is_several else (cell,):
            key = subject_of(poll, piece)
            scope = "" if poll.is_plain and not shown else poll.key
            about = poll.title if shown else ""
            found.append(key if key in options else self._said(scope, piece, shown or piece, options, about))
        return None if None in found else tuple(dict.fromkeys(key for key in found if key and key != NOTHING))

    def _grade(self, poll: Poll, grades: Mapping[str, str], cell: str, shown: str) -> tuple[str, ...] | None:
        keys = list(grades)
        rank = next((at for at, word in enumerate(grades.values()) if folded(word) == folded(cell)), None)
        if rank is None and poll.is_by_approval:
            if choice_of(cell) in (ABSTENTION, BLANK):
                return (BLANK,)
            rank = {True: 0, False: 1, None: None}[is_ticked(cell)]
        if rank is None:
            ranks = {str(at): word for at, word in enumerate(grades.values())}
            said = self._said(f"{poll.key}:", cell, shown or cell, ranks)
            if said is None or said == NOTHING:
                return None if said is None else ()
            rank = int(said)
        return (keys[rank],)

    def _said(self, scope: str, word: str, shown: str, options: Mapping[str, str], about: str = "") -> str | None:
        key, options = f"word|{scope}|{word}", {**options, NOTHING: _("No answer")}
        said = self._meanings.get(key)
        if said in options:
            self.used[shown] = options[said or ""]
            return said
        code = _CODE.fullmatch(word)
        proposal = list(options)[int(code[1]) - 1] if code and 0 < int(code[1]) < len(options) else None
        text = f"{shown} · {about}" if about else shown
        self.asks[key] = Ask(key=key, text=text, options=tuple(options.items()), proposal=proposal)
        return None
