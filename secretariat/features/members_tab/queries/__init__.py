"""Read the database for the members tab."""
