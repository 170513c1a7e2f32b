"""Provide the user actions of a live meeting."""
