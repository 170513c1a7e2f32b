"""Query the book and return frozen rows."""
