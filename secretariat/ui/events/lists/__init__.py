"""« Coller ou importer des inscrits » (pictures 36 and 36b)."""
