"""Provide the « Courrier » tab: composing mail and tracking sent and returned messages."""
