"""« Rechercher partout »: the sheet that Ctrl+K lays over any page."""
