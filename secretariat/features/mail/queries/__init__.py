"""Query the mailings and messages of the outbox."""
