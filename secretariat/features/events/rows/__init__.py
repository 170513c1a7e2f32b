"""Define the frozen query results of events."""
