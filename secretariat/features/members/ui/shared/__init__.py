"""Provide the member fields and dialogs that the screens of other features may use."""
