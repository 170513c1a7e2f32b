"""Build the documents of dues."""
