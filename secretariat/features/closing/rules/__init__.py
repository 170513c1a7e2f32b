"""Define the rules of accounting periods, without database or screen."""
