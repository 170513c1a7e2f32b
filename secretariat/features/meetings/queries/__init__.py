"""Read the database for meetings."""
