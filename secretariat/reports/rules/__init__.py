"""The arithmetic of a year's report."""
