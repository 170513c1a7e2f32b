"""Define the mail commands of the command line."""
