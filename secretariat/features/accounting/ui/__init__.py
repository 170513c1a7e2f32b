"""Provide the « Comptable » screen for exporting the accounts and locking periods."""
