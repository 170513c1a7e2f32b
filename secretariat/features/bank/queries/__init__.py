"""Read the database for bank statements."""
