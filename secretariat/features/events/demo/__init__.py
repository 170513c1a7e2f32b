"""Create the events of the demonstration."""
