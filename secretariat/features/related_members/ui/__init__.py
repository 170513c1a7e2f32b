"""Show the report on related voters."""
