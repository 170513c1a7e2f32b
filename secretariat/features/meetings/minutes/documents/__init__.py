"""Build the documents of formal minutes."""
