"""Read the database for the minute book."""
