"""Compare the numbers of bank accounts."""

from __future__ import annotations

import re

_MIN_NUMBER_LENGTH = 6
_MIN_UNMASKED_LENGTH = 3
_KEY_LENGTH = 2


def is_same_account(first: str, second: str) -> bool:
    """Return whether two numbers identify the same account; each may be an IBAN, a part of one, or masked."""
    numbers = (first, second)
    unmasked_ends = [number.split("*")[-1] for number in numbers if "*" in number]
    if unmasked_ends:
        # Only the last digits are known, and an IBAN adds a key after them.
        end = min(unmasked_ends, key=len)
        if len(end) < _MIN_UNMASKED_LENGTH:
            return False
        return all(number.endswith(end) or number[:-_KEY_LENGTH].endswith(end) for number in numbers)

    short, long = sorted((re.sub(r"[^0-9A-Z]", "", number.upper()) for number in numbers), key=len)
    return short == long or (len(short) >= _MIN_NUMBER_LENGTH and short in long)
