"""Name the colours that carry a meaning. Rows and texts choose a tone, and the theme gives it a colour."""

from typing import Literal

Tone = Literal["ok", "warn", "bad", "info", "plum", "neutral", "accent"]

OptionalTone = Literal[Tone, ""]
"""A tone, or an empty string for the default colour."""

ForegroundColour = Literal[OptionalTone, "text", "text2", "text3", "accent_text", "ok_fill", "warn_fill", "bad_fill"]
"""A tone, or another colour token that a text or an icon can take."""
