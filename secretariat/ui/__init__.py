"""Provide the graphical interface. No other package imports Qt."""
