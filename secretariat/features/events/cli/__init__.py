"""Define the event commands of the command line."""
