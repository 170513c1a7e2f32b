"""Provide the settings of the association's identity."""
