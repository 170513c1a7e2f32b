"""Generate two years of assemblies, enter them, and read their papers."""
