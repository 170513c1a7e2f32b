"""Provide the visual editor of letter templates."""
