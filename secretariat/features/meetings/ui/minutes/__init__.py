"""Provide the editor of minutes."""
