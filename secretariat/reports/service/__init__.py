"""The actions of a year's report."""
