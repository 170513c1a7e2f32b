"""« Refaire… »: one list for a copy, a series and a whole season."""
