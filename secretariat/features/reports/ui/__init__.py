"""Show the annual report."""
