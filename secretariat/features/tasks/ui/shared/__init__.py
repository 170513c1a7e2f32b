"""Provide the task and note widgets that the screens of other features may use."""
