"""Show charters, manifestos and their signatories (« Engagements »)."""
