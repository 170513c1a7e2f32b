"""Manage the association's mail: templates, outbox and delivery records."""
