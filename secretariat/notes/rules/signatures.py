"""The telephone numbers with which somebody signs an e-mail."""

from __future__ import annotations

import re
from contextlib import suppress

from secretariat.base.geography import Territory
from secretariat.base.identifiers import WrongIdentifier, check_phone

_LINES = 12  # the last ones of what the writer wrote himself
_QUOTED = re.compile(
    r"^(?:>|(?:Le|On) .*\n?.*(?:a écrit|wrote)\s?:|-{3,} ?(?:Message|Original|Forwarded)|(?:De|From)\s?: .*@)",
    re.MULTILINE,
)
_NUMBER = re.compile(r"(?<![\d.])(?<!\d )(?:\+\d{2,3}[ .]?(?:\(0\))?|0)(?:[ .-]?\d){6,9}(?![ .-]?\d)")
_FAX = re.compile(r"\b(?:fax|télécopie)\b\W*$", re.IGNORECASE)


def signed_phones(text: str, territory: Territory) -> tuple[str, ...]:
    """The numbers (E.164) at the end of a message, above what it quotes; a fax is none."""
    own = _QUOTED.split(text, maxsplit=1)[0]
    found = []
    for line in [" ".join(each.split()) for each in own.splitlines() if each.strip()][-_LINES:]:
        for number in _NUMBER.finditer(line):
            if not _FAX.search(line[: number.start()]):
                with suppress(WrongIdentifier):
                    found.append(check_phone(number[0].replace("(0)", ""), territory))
    return tuple(dict.fromkeys(found))


def is_mobile(number: str) -> bool:
    """Whether a number (E.164) is that of a mobile in France or in New Caledonia."""
    return number.startswith(("+336", "+337", "+6875", "+6877", "+6878", "+6879"))
