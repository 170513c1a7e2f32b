"""Build the documents of accounting periods."""
