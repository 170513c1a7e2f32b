"""Define the rules of bank statements, without database or screen."""
