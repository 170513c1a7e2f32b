"""Define the frozen query results of dues."""
