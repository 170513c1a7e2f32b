"""Read the database for committees."""
