"""Define the member commands of the command line."""
