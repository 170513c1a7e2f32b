"""Provide the person picker that the screens of other features may use."""
