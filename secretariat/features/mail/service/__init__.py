"""Provide the user actions of mail."""
