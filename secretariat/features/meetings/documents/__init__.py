"""Build the documents of meetings."""
