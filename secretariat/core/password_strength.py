"""Recognise the passwords that are guessed first. Passing this check does not make a password strong."""

import re
import unicodedata

from secretariat.core.i18n import N_

TRIVIAL_PASSWORD_MESSAGE = N_("This password is too easy to guess. Choose a short sentence of four words or more.")

_MIN_DISTINCT_CHARACTERS = 5
_MIN_UNPREDICTABLE_LENGTH = 6
_RUN_LENGTH = 4
_SEQUENCES = "abcdefghijklmnopqrstuvwxyz 01234567890 azertyuiopqsdfghjklmwxcvbn qwertyuiopasdfghjklzxcvbnm"
_COMMON_WORDS = re.compile("motdepasse|password|secretariat|association|bonjour|soleil|jetaime|admin")
_ONE_WORD_OR_NUMBER = re.compile(r"[\W\d_]*([A-Z]?[a-z]{0,12}|[A-Z]{0,12})[\W\d_]*")


def is_trivial_password(password: str) -> bool:
    """Return whether a password is one word with digits, a repetition, or mostly runs of keys and common words."""
    plain = "".join(char for char in unicodedata.normalize("NFKD", password) if not unicodedata.combining(char))
    folded = re.sub(r"[\s_-]", "", plain.casefold())

    # A text occurs inside its own double, ends excluded, only if it repeats a shorter text.
    is_repeated = folded in (folded + folded)[1:-1]
    if _ONE_WORD_OR_NUMBER.fullmatch(plain) or is_repeated or len(set(folded)) < _MIN_DISTINCT_CHARACTERS:
        return True

    rest = _COMMON_WORDS.sub("", folded)
    predictable: set[int] = set()
    for start in range(len(rest) - _RUN_LENGTH + 1):
        run = rest[start : start + _RUN_LENGTH]
        if run in _SEQUENCES or run[::-1] in _SEQUENCES:
            predictable.update(range(start, start + _RUN_LENGTH))
    return len(rest) - len(predictable) < _MIN_UNPREDICTABLE_LENGTH
