"""Provide the dashboard, the welcome page, file recovery and the help."""
