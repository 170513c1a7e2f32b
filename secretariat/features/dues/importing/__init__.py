"""Read the dues columns of imported files."""
