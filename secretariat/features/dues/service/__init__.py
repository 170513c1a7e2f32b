"""Provide the user actions of dues."""
