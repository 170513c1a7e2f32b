"""Provide the import wizard, which the list of members also opens."""
