"""Compare the names of means of payment, which lists and banks spell in many ways."""

import re

from secretariat.core.text_normalization import normalize

# Each name comes with its spellings and with those of the agency that reimburses it.
_COMMON_MEANS = {
    "Chèques-vacances": (re.compile(r"(cheques?|chq) vacances?( ancv)?|ancv"), re.compile(r"\bancv\b")),
    "Pass’Sport": (re.compile(r"pass ?sport"), re.compile(r"\b(asp|agence de services et de paiement)\b")),
}


def find_common_means(text: str) -> str:
    """Return the usual name of the nationwide means that a whole text spells, or an empty string."""
    words = _join_words(text)
    return next((name for name, (spelling, _agency) in _COMMON_MEANS.items() if spelling.fullmatch(words)), "")


def is_same_means(name: str, other: str) -> bool:
    return _join_words(find_common_means(name) or name) == _join_words(find_common_means(other) or other)


def is_reimbursement_of(name: str, bank_text: str) -> bool:
    """Return whether the text of a bank line names a means of payment, or the agency that reimburses it."""
    words = _join_words(bank_text)
    patterns = _COMMON_MEANS.get(find_common_means(name), ())
    return f" {_join_words(name)} " in f" {words} " or any(pattern.search(words) for pattern in patterns)


def _join_words(text: str) -> str:
    return " ".join(re.findall(r"\w+", normalize(text)))
