"""Read the database for finished minutes."""
