"""Define the rules of tasks and notes, without database or screen."""
