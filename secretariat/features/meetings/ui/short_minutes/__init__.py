"""Show the one-page « compte rendu »."""
