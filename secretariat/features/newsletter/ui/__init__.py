"""Provide the newsletter page: block editor on the left, per-reader preview on the right."""
