"""Provide the user actions of meeting planning."""
