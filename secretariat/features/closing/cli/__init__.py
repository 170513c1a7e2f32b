"""Define the accounting commands of the command line."""
