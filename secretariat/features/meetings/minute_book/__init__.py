"""Keep the minute book: finish minutes, correct them by adding a version, and verify their hash chains."""
