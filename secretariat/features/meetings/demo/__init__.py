"""Create the meetings of the demonstration."""
