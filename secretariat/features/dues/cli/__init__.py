"""Define the dues commands of the command line."""
