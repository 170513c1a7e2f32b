"""Recognise the words and symbols that stand for a choice, a yes or a no in a vote file."""

from __future__ import annotations

from secretariat.features.evoting.rules.timestamps import starts_with_date
from secretariat.features.meetings.voting.rules.imported_ballots import ABSTENTION, AGAINST, BLANK, FOR, NULL
from secretariat.formats.header_detection import split_header_words

_CHOICE_SYNONYMS = {
    FOR: "pour, for, oui, yes, favorable, approuve, j approuve, d accord, in favour, agree, je vote pour, vote pour, "
    "oui j approuve, j accepte",
    AGAINST: "contre, against, non, no, defavorable, rejette, je rejette, refuse, je refuse, je n approuve pas, "
    "n approuve pas, pas d accord, disagree, je vote contre, vote contre, non je n approuve pas",
    ABSTENTION: "abstention, abstentions, abstain, je m abstiens, m abstiens, s abstient",
    BLANK: "blanc, blancs, blank, vote blanc, bulletin blanc",
    NULL: "nul, nuls, null, vote nul",
}

_CHOICE_BY_PHRASE = {word: key for key, words in _CHOICE_SYNONYMS.items() for word in words.split(", ")}

_CHOICE_BY_SYMBOL = {**dict.fromkeys("✔✓✅☑", FOR), **dict.fromkeys("❌✘✗", AGAINST)}

_TICKED = {
    **dict.fromkeys(("x", "1", "y", "true", "vrai", "a vote", "vote", "voted", "coche", "signe"), True),
    **dict.fromkeys(("0", "n", "n a", "false", "faux", "absent", "absente", "n a pas vote", "not voted"), False),
}


def normalize_phrase(text: str) -> str:
    """Lower-case a text and remove its accents and punctuation."""
    return " ".join(split_header_words(text.lower()))


def parse_vote_choice(cell: str) -> str | None:
    """Return the count key of the choice written in a cell (« pour », « no »…); None if unknown."""
    return _CHOICE_BY_PHRASE.get(normalize_phrase(cell)) or _CHOICE_BY_SYMBOL.get(cell.strip().rstrip("\ufe0f"))


def parse_tick(cell: str) -> bool | None:
    """Parse a cell as yes or no, or None if it is neither. A date means yes, an empty cell no."""
    if not cell or starts_with_date(cell):
        return bool(cell)

    choice = parse_vote_choice(cell)
    if choice in (FOR, AGAINST):
        return choice == FOR
    return _TICKED.get(normalize_phrase(cell))
