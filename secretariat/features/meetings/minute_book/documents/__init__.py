"""Build the documents that go with finished minutes."""
