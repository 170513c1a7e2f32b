"""Read the database for events."""
