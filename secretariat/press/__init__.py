"""The press and partners: contacts, releases, what was published."""
