"""The minutes editor marks what an amendment changed."""
