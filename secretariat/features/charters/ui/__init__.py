"""Show charters, manifestos and their signatories (« Chartes »)."""
