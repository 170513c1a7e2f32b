"""Format the texts of meetings."""
