"""Provide the « Banque » screen for importing statements and matching their lines."""
