"""Provide the reusable widgets that all screens are built from."""
