"""Define the rules of the book, without database or screen."""
