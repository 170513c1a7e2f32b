"""Measure the colours of the theme."""

from __future__ import annotations

from secretariat.ui.theme import Theme


def is_dark(theme: Theme) -> bool:
    """Return whether a theme gives windows a dark background."""
    return theme.color("window").lightnessF() < 0.5


def compute_contrast_ratio(first: str, second: str) -> float:
    """Return the WCAG 2.1 contrast ratio of two opaque colours, from 1 to 21."""
    lighter, darker = sorted((_compute_luminance(first), _compute_luminance(second)), reverse=True)
    return (lighter + 0.05) / (darker + 0.05)


def _compute_luminance(colour: str) -> float:
    channels = [int(colour[-6:][index : index + 2], 16) / 255 for index in (0, 2, 4)]
    red, green, blue = (
        channel / 12.92 if channel <= 0.04045 else ((channel + 0.055) / 1.055) ** 2.4 for channel in channels
    )
    return 0.2126 * red + 0.7152 * green + 0.0722 * blue
