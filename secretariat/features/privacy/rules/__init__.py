"""Define the rules of personal data, without database or screen."""
