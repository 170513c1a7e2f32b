"""Rechercher partout: everything that was written in the file, found by a few words (decision 051)."""
