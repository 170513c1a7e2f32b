"""Define the frozen query results of the book."""
