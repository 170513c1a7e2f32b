"""Define the frozen rows that queries of the book return."""
