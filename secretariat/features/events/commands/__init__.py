"""Define the validated requests of events."""
