"""Read the database for formal minutes."""
