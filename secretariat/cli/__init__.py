"""Expose the services on the command line, for scripts and headless machines."""
