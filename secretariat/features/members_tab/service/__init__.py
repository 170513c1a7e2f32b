"""Provide the user actions of the members tab."""
