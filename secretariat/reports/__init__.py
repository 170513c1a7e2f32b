"""The year's report: its figures with their rows, and the page of each member."""
