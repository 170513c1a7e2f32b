"""Provide the voter picker that the screens of other features may use."""
