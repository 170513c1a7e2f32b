"""Define the rules of mail, without database or screen."""
