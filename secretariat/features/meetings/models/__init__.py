"""Define the tables that make up the record of a meeting."""
