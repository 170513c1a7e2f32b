"""From a pasted text or the file of a ticket site to what is done for each of its people (decision 055)."""
