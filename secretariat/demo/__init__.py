"""Provide what the demonstration steps of the features share: profiles, names, dates and a context."""
