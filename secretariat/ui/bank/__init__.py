"""« Banque »: statements come in, and each of their lines is explained."""
