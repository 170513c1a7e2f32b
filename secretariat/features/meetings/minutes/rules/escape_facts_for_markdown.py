"""Escape the user-entered strings in a meeting's facts for Markdown."""

from __future__ import annotations

import enum
from collections.abc import Mapping
from dataclasses import fields, is_dataclass, replace
from typing import TypeVar, cast

from secretariat.features.meetings.minutes.rules.markdown_escaping import escape_markdown_inline
from secretariat.features.meetings.minutes.rules.meeting_facts import ItemFact, NoteFact, ResolutionFact

Fact = TypeVar("Fact")

# Multi-line texts keep their lists, so they are escaped line by line where they are used.
_MULTILINE_FIELDS: Mapping[type, frozenset[str]] = {
    NoteFact: frozenset({"text"}),
    ItemFact: frozenset({"details"}),
    ResolutionFact: frozenset({"text", "presented_text"}),
}


def escape_fact(fact: Fact) -> Fact:
    """Return a copy of a fact with its titles, names and remarks escaped for Markdown, recursively."""
    return cast(Fact, _escape_value(fact))


def _escape_value(value: object) -> object:
    if isinstance(value, str):
        return value if isinstance(value, enum.Enum) else escape_markdown_inline(value)
    if isinstance(value, tuple):
        return tuple(map(_escape_value, value))
    if is_dataclass(value) and not isinstance(value, type):
        skipped = _MULTILINE_FIELDS.get(type(value), frozenset())
        changes = {
            field.name: _escape_value(getattr(value, field.name))
            for field in fields(value)
            if field.name not in skipped
        }
        return replace(value, **changes)
    return value
