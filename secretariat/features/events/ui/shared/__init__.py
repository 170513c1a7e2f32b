"""Provide the event picker that the screens of other features may use."""
