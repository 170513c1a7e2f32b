"""Read the database for accounting periods."""
