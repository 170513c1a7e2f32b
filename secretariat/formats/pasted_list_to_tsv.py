"""Convert pasted mail recipients or bullet lists to tab-separated text."""

from __future__ import annotations

import re
from email.utils import getaddresses

from secretariat.core.i18n import _

_BULLET = re.compile(r"\s*(?:[•·▪◦*–-]|\d{1,3}[.)])\s+(\S.*)")
_DASH_SEPARATOR = re.compile(r" [–—-] ")


def convert_pasted_list(text: str) -> str:
    """Convert pasted text to one tab-separated line per person; empty if it is not a list."""
    lines = [line for line in text.splitlines() if line.strip()]
    if "\t" in text.strip():
        return text
    if len(lines) == 1 and ("<" in text or text.count("@") > 1):
        people = [(name, address) for name, address in getaddresses([text.strip().replace(";", ",")]) if "@" in address]
        return "".join(f"{name}\t{address}\n" for name, address in people)
    listed = [match[1] for line in lines if (match := _BULLET.fullmatch(line))]
    if len(listed) > 1 and len(listed) * 2 > len(lines):
        # Text above the first bullet is the title of the list.
        first = next(index for index, line in enumerate(lines) if _BULLET.fullmatch(line))
        items = (match[1] if (match := _BULLET.fullmatch(line)) else line for line in lines[first:])
        rows = [_DASH_SEPARATOR.split(line) for line in items]
        if (width := max(map(len, rows))) < 3 and "@" not in text:  # names alone would be taken for headers
            rows.insert(0, [_("Name"), _("Detail")][:width])
        return "".join("\t".join(row) + "\n" for row in rows)
    return text if len(lines) > 1 else ""
