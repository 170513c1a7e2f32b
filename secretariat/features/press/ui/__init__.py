"""Show press releases, contacts and coverage (« Presse et partenaires »)."""
