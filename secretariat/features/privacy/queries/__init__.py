"""Read the database for personal data."""
