"""Provide the search palette (« Rechercher partout ») that Ctrl+K opens over any page."""
