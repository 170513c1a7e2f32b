"""Merge and unmerge duplicate records, and handle a contact's change of employer or death."""
