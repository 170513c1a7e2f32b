"""Define the meeting commands of the command line."""
