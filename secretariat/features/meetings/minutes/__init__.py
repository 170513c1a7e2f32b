"""Generate minutes from a meeting's records, along with extracts and voting documents."""
