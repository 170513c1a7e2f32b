"""Show the screens of the press feature."""
