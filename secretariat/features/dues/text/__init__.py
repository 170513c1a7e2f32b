"""Format the texts of dues."""
