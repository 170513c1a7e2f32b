"""What screens and papers read of a year."""
