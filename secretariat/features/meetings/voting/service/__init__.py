"""Provide the user actions of votes and elections."""
