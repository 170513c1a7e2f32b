"""Provide the pickers and editors that the screens of other features may use."""
