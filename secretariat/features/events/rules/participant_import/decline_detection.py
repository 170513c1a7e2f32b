"""Detect in a French sentence that a person will not attend."""

from __future__ import annotations

import re

from secretariat.core.text_normalization import normalize

_CLAUSE_END = re.compile(r"(?<!\bM)[.;!?](?:\s|$)|\bmais\b")
_NEGATION = r"n(?:e |['’])(?:{verbs})\w* (?:\w+ )?(?:pas|plus)"
_AFTER_NAME = re.compile(
    "(?P<no>"
    + _NEGATION.format(verbs="vien|particip|assist")
    + "|"
    + _NEGATION.format(verbs="pourr|peu")
    + r" (?:venir|etre|participer|assister|se liberer)"
    + "|"
    + _NEGATION.format(verbs="ser|est|sont")
    + r" (?:la|present|disponible|des notres)"
    + r"|\b(?:absent|excuse)e?s?\b(?! ?:)|\bse desiste|\bannule\b)"
    + r"|\b(?:vien[dtn]\w*|particip\w*|presente?s?|remplac\w*|(?:des)?inscri\w*|ser(?:a|ont) la)\b"
)
_BEFORE_NAME = re.compile(r"\b(?:(?P<no>desinscri\w*|excuser|(?:absent|excuse)e?s? ?:)|inscri\w*|presente?s? ?:)")


def is_declining(line: str, start: int, end: int) -> bool:
    """Return whether the person named at ``line[start:end]`` will not attend.

    Looks at the words of the sentence after the name (« … ne viendra pas ») and before it (« désinscrire … »).
    """
    before, after = normalize(_CLAUSE_END.split(line[:start])[-1]), normalize(_CLAUSE_END.split(line[end:])[0])
    leading, following = next(reversed([*_BEFORE_NAME.finditer(before)]), None), _AFTER_NAME.search(after)
    if leading and not (following and following["no"] and "," not in after[: following.start()]):
        return bool(leading["no"])
    return bool(following and following["no"])
