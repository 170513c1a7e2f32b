"""Provide the composer (« Écrire »), through which all letters and e-mails are sent."""
