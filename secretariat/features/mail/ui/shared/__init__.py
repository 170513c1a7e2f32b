"""Provide the mail widgets that the screens of other features may use."""
