"""Define the rules of events, without database or screen."""
