"""Split and join the paragraphs of the minutes."""

from __future__ import annotations

from collections.abc import Iterable


def split_paragraphs(text: str) -> list[str]:
    """Split a text at blank lines."""
    return [part.strip("\n") for part in text.replace("\r\n", "\n").split("\n\n") if part.strip()]


def join_paragraphs(parts: Iterable[str]) -> str:
    """Join the non-empty paragraphs with blank lines and a final newline."""
    text = "\n\n".join(filter(None, parts))
    return f"{text}\n" if text else ""
