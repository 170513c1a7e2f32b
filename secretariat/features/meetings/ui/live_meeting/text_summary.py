"""Shorten the Markdown text of a resolution or an agenda item for display."""

from __future__ import annotations

MAX_SUMMARY_LENGTH = 220


def strip_markdown_marks(markdown: str) -> str:
    """Remove the heading, quote and bold marks from Markdown text."""
    lines = (line.strip().lstrip("#>").strip() for line in markdown.strip().splitlines())
    return "\n".join(lines).replace("**", "").replace("__", "")


def shorten_to_first_line(text: str) -> str:
    """Return the first line of a text, cut at a word if too long, with an ellipsis if shortened."""
    first = text.partition("\n")[0]
    if len(first) <= MAX_SUMMARY_LENGTH:
        return first + ("…" if first != text else "")
    return first[:MAX_SUMMARY_LENGTH].rpartition(" ")[0] + "…"
