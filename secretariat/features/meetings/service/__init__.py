"""Provide the user actions of meetings."""
