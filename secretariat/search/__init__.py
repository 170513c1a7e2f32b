"""Provide the global full-text search of the database (« Rechercher partout », decision 051)."""
