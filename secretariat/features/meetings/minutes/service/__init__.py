"""Provide the user actions of formal minutes."""
