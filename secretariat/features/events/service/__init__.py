"""Provide the user actions of events."""
