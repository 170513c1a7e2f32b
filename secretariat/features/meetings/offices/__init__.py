"""Record an election that is entered as a result, and word that result."""
