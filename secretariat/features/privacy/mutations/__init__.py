"""Anonymise people in tables, files and the journal, without leaving an undo copy."""
