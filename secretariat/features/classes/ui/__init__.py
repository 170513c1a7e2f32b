"""Show the classes."""
