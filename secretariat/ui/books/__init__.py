"""« Comptable »: the file for the accountant, and the lock."""
