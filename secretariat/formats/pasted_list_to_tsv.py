"""Convert pasted mail recipients or bullet lists to tab-separated text."""

from __future__ import annotations

import re
from email.utils import getaddresses

from secretariat.core.i18n import _

_BULLET = re.compile(r"\s*(?:[•·▪◦*–-]|\d{1,3}[.)])\s+(?P<item>\S.*)")
_DASH_SEPARATOR = re.compile(r" [–—-] ")


def convert_pasted_list(text: str) -> str:
    """Convert pasted text to one tab-separated line per person; empty if it is not a list."""
    lines = [line for line in text.splitlines() if line.strip()]
    if "\t" in text.strip():
        return text

    if len(lines) == 1 and ("<" in text or text.count("@") > 1):
        people = [(name, address) for name, address in getaddresses([text.strip().replace(";", ",")]) if "@" in address]
        return "".join(f"{name}\t{address}\n" for name, address in people)

    matches = [_BULLET.fullmatch(line) for line in lines]
    bulleted = [index for index, match in enumerate(matches) if match]
    if len(bulleted) < 2 or len(bulleted) * 2 <= len(lines):
        return text if len(lines) > 1 else ""

    # Text above the first bullet is the title of the list.
    items = [match["item"] if match else line for line, match in zip(lines, matches, strict=True)]
    rows = [_DASH_SEPARATOR.split(item) for item in items[bulleted[0] :]]
    width = max(map(len, rows))
    if width < 3 and "@" not in text:  # names alone would be taken for headers
        rows.insert(0, [_("Name"), _("Detail")][:width])
    return "".join("\t".join(row) + "\n" for row in rows)
