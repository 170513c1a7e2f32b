"""The report of a year, and the page of each member."""
