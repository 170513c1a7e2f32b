"""A year's figures as papers."""
