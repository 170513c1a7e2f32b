"""Fold, escape and split the content lines of vCards (RFC 6350, 2425)."""

from __future__ import annotations

import re
from collections.abc import Iterator

_MAX_LINE_BYTES = 75


def fold_content_line(content: str) -> bytes:
    """Encode a content line, folded at 75 bytes without splitting a character, and ended by CRLF."""
    data = content.encode()
    pieces: list[bytes] = []
    limit = _MAX_LINE_BYTES
    while len(data) > limit:
        cut = limit
        while data[cut] & 0xC0 == 0x80:  # a continuation byte of UTF-8
            cut -= 1
        pieces.append(data[:cut])
        data = data[cut:]
        limit = _MAX_LINE_BYTES - 1  # a folded line starts with a space
    pieces.append(data)
    return b"\r\n ".join(pieces) + b"\r\n"


def unfold_content_lines(text: str) -> Iterator[tuple[int, str]]:
    """Yield (line number, content line), joining folded lines and quoted-printable soft breaks."""
    current: str | None = None
    first_line = 0
    has_soft_break = False
    for number, line in enumerate(text.replace("\r\n", "\n").replace("\r", "\n").split("\n"), start=1):
        if current is not None and has_soft_break:
            current = current[:-1] + line
        elif current is not None and line[:1] in (" ", "\t"):
            current += line[1:]
        else:
            if current:
                yield first_line, current
            current = line
            first_line = number
        has_soft_break = current.endswith("=") and "QUOTED-PRINTABLE" in current.partition(":")[0].upper()
    if current:
        yield first_line, current


def partition_content_line(content: str) -> tuple[str, str, str]:
    """Split a content line into (name and parameters, colon, value), ignoring quoted colons."""
    quoted = False
    for position, char in enumerate(content):
        if char == '"':
            quoted = not quoted
        elif char == ":" and not quoted:
            return content[:position], ":", content[position + 1 :]
    return content.partition(":")


def split_unescaped(text: str, separator: str, *, quotes: bool = False) -> list[str]:
    """Split at separators that are not escaped by a backslash or, with ``quotes``, not quoted."""
    parts = [""]
    escaped = quoted = False
    for char in text:
        if escaped:
            parts[-1] += char
            escaped = False
        elif char == "\\" and not quotes:
            parts[-1] += char
            escaped = True
        elif char == separator and not quoted:
            parts.append("")
        else:
            if quotes and char == '"':
                quoted = not quoted
            parts[-1] += char
    return parts


def unescape_value(text: str) -> str:
    """Remove the backslash escapes from a vCard value and trim it."""
    plain = re.sub(
        r"\\(?P<char>.)", lambda match: "\n" if match["char"] in "nN" else match["char"], text, flags=re.DOTALL
    )
    return plain.replace("\r\n", "\n").replace("\r", "\n").strip().strip("\u00a0")


def escape_value(text: str) -> str:
    """Escape the commas, semicolons, backslashes and line breaks of a vCard value."""
    plain = text.replace("\\", "\\\\").replace(";", "\\;").replace(",", "\\,")
    return plain.replace("\r\n", "\n").replace("\r", "\n").replace("\n", "\\n")
