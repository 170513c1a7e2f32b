"""Hold the widgets of the book that other features use."""
