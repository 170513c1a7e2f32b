"""Build the documents of events."""
