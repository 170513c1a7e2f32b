"""Start and follow the check-in on phones."""
