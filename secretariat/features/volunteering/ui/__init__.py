"""Show the commissions, clubs and volunteer hours."""
