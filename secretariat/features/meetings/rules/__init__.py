"""Define the rules of meetings, without database or screen."""
