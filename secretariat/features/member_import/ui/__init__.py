"""Provide the steps of the member import wizard."""
