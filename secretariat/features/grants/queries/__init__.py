"""Read the database for grants."""
