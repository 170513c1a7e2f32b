"""Format the messages of the bank feature."""
