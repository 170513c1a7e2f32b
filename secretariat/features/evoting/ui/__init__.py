"""Show the dialog that exports voters to e-voting tools and imports their results."""
