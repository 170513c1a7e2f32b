"""Turn the cells of a list into persons and families, and compare them with known members given as values."""
