"""Provide the user actions of the minute book."""
