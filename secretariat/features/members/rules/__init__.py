"""Define the rules of members, without database or screen."""
