"""Extract phone numbers from the signature of an e-mail."""

from __future__ import annotations

import re
from contextlib import suppress

from secretariat.core.identifier_validation import InvalidIdentifierError
from secretariat.core.phone_validation import check_phone
from secretariat.core.postcode_lookup import Territory

_SIGNATURE_LINES = 12  # number of final lines searched, quoted text excluded
_QUOTED = re.compile(
    r"^(?:>|(?:Le|On) .*\n?.*(?:a écrit|wrote)\s?:|-{3,} ?(?:Message|Original|Forwarded)|(?:De|From)\s?: .*@)",
    re.MULTILINE,
)
_NUMBER = re.compile(r"(?<![\d.])(?<!\d )(?:\+\d{2,3}[ .]?(?:\(0\))?|0)(?:[ .-]?\d){6,9}(?![ .-]?\d)")
_FAX = re.compile(r"\b(?:fax|télécopie)\b\W*$", re.IGNORECASE)


def extract_signature_phones(text: str, territory: Territory) -> tuple[str, ...]:
    """Return the phone numbers (E.164) at the end of a message, ignoring quoted text and faxes."""
    unquoted = _QUOTED.split(text, maxsplit=1)[0]
    lines = [" ".join(line.split()) for line in unquoted.splitlines() if line.strip()]

    phones = []
    for line in lines[-_SIGNATURE_LINES:]:
        for number in _NUMBER.finditer(line):
            if not _FAX.search(line[: number.start()]):
                with suppress(InvalidIdentifierError):
                    phones.append(check_phone(number.group().replace("(0)", ""), territory))
    return tuple(dict.fromkeys(phones))


def is_mobile(number: str) -> bool:
    """Return whether an E.164 number is a mobile number of France or New Caledonia."""
    return number.startswith(("+336", "+337", "+6875", "+6877", "+6878", "+6879"))
