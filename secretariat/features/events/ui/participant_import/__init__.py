"""Show the dialog that imports participants (« Coller ou importer des inscrits »)."""
