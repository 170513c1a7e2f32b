"""Whether a sentence says of somebody that he does not come."""

from __future__ import annotations

import re

from secretariat.base.text import fold

_ENDS = re.compile(r"(?<!\bM)[.;!?](?:\s|$)|\bmais\b")
_NOT = r"n(?:e |['’])(?:{verbs})\w* (?:\w+ )?(?:pas|plus)"
_BEHIND = re.compile(
    "(?P<no>"
    + _NOT.format(verbs="vien|particip|assist")
    + "|"
    + _NOT.format(verbs="pourr|peu")
    + r" (?:venir|etre|participer|assister|se liberer)"
    + "|"
    + _NOT.format(verbs="ser|est|sont")
    + r" (?:la|present|disponible|des notres)"
    + r"|\b(?:absent|excuse)e?s?\b(?! ?:)|\bse desiste|\bannule\b)"
    + r"|\b(?:vien[dtn]\w*|particip\w*|presente?s?|remplac\w*|(?:des)?inscri\w*|ser(?:a|ont) la)\b"
)
_BEFORE = re.compile(r"\b(?:(?P<no>desinscri\w*|excuser|(?:absent|excuse)e?s? ?:)|inscri\w*|presente?s? ?:)")


def declines(line: str, start: int, end: int) -> bool:
    """Of the name between two places of a line, by what follows it in its sentence (« … ne viendra pas ») or what
    leads to it (« désinscrire … »)."""
    before, behind = fold(_ENDS.split(line[:start])[-1]), fold(_ENDS.split(line[end:])[0])
    leading, following = next(reversed([*_BEFORE.finditer(before)]), None), _BEHIND.search(behind)
    if leading and not (following and following["no"] and "," not in behind[: following.start()]):
        return bool(leading["no"])
    return bool(following and following["no"])
