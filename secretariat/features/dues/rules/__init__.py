"""Define the rules of dues, without database or screen."""
