"""Define the bank commands of the command line."""
