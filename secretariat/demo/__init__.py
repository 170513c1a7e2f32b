"""Generate the demonstration association through the same services as a real one."""
