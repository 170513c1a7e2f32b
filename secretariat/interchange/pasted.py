"""Text from the clipboard that is a list without being a table: the recipients of a message, lines behind bullets."""

from __future__ import annotations

import re
from email.utils import getaddresses

from secretariat.base.i18n import _

_BULLET = re.compile(r"\s*(?:[•·▪◦*–-]|\d{1,3}[.)])\s+(\S.*)")
_BESIDE = re.compile(r" [–—-] ")


def as_cells(text: str) -> str:
    """The text with a line for everybody and tabs between the cells; empty when it is no list."""
    lines = [line for line in text.splitlines() if line.strip()]
    if "\t" in text.strip():
        return text
    if len(lines) == 1 and ("<" in text or text.count("@") > 1):
        people = [(name, address) for name, address in getaddresses([text.strip().replace(";", ",")]) if "@" in address]
        return "".join(f"{name}\t{address}\n" for name, address in people)
    listed = [found[1] for line in lines if (found := _BULLET.fullmatch(line))]
    if len(listed) > 1 and len(listed) * 2 > len(lines):
        # What stands above the first bullet is the title of the list.
        first = next(at for at, line in enumerate(lines) if _BULLET.fullmatch(line))
        named = (found[1] if (found := _BULLET.fullmatch(line)) else line for line in lines[first:])
        rows = [_BESIDE.split(line) for line in named]
        if (width := max(map(len, rows))) < 3 and "@" not in text:  # names alone would be taken for headers
            rows.insert(0, [_("Name"), _("Detail")][:width])
        return "".join("\t".join(row) + "\n" for row in rows)
    return text if len(lines) > 1 else ""
