"""Reading what a year is counted from."""
