"""Read the database for members."""
