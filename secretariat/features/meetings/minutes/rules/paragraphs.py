"""Split, join and head the paragraphs of the minutes."""

from __future__ import annotations

from collections.abc import Iterable

from secretariat.core.i18n import _


def split_paragraphs(text: str) -> list[str]:
    """Split a text at blank lines."""
    return [part.strip("\n") for part in text.replace("\r\n", "\n").split("\n\n") if part.strip()]


def join_paragraphs(parts: Iterable[str]) -> str:
    """Join the non-empty paragraphs with blank lines and a final newline."""
    text = "\n\n".join(filter(None, parts))
    return f"{text}\n" if text else ""


def add_reason(sentence: str, reason: str) -> str:
    """Follow a sentence with the reason that the chair gave, if any."""
    return " ".join((sentence, _("Reason given: {reason}.", reason=reason.rstrip(". ")))) if reason else sentence


def format_markdown_heading(text: str, level: int = 2) -> str:
    return f"{'#' * level} {text}"


def join_sentences(*sentences: str) -> str:
    """Join the non-empty sentences into one paragraph."""
    return " ".join(filter(None, sentences))
