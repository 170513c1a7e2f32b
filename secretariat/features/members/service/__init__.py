"""Provide the user actions of members."""
