"""Define the command line of the members tab."""
