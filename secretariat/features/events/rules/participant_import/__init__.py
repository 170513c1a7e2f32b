"""Turn pasted text or a ticket site's export into an import action per participant (decision 055)."""
