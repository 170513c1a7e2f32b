"""Read the database for votes and elections."""
