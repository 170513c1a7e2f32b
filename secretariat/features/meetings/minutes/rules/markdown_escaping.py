"""Escape user text so that Markdown renders it literally in the minutes."""

from __future__ import annotations

import re

_MARKS = re.compile(r"([\\`*_\[\]<>#|]|&(?=#?\w+;)|\{(?=\{))")
_NUMBER = re.compile(r"^(\d+)([.)])(?=\s|$)")
_BULLET = re.compile(r"^[-+*]\s+")
_RULE = re.compile(r"^([-=+])(?=\1*\s*$|\s)")


def escape_markdown_line(line: str) -> str:
    """Escape a line for Markdown, including a leading number such as « 5. », but keep a list bullet."""
    line = line.strip()
    bullet = _BULLET.match(line)
    start, rest = ("- ", line[bullet.end() :]) if bullet else ("", line)
    return start + escape_markdown_inline(rest)


def escape_markdown_inline(text: str) -> str:
    """Escape a text and put it on one line, for use in a Markdown heading, sentence or cell."""
    marked = _MARKS.sub(r"\\\1", " ".join(text.splitlines()))
    return _RULE.sub(r"\\\1", _NUMBER.sub(r"\1\\\2", marked))


def escape_markdown_lines(text: str) -> list[str]:
    """Return each non-blank line of a text, escaped for Markdown."""
    return [escape_markdown_line(line) for line in text.splitlines() if line.strip()]


def escape_markdown_block(text: str) -> str:
    """Escape a multi-line text as one Markdown paragraph or list."""
    return "\n".join(escape_markdown_lines(text))
