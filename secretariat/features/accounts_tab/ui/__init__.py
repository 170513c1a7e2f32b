"""Show the pages of the tab « Comptes »."""
