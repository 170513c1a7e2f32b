"""Manage the association's own data: identity, signatories, statutes and letter templates."""
