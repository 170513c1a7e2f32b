"""Provide the screens for committees, mandates and volunteer hours."""
