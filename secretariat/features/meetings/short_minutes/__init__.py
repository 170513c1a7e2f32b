"""Load, parse and print the one-page « compte rendu » of a bureau, board or commission (decision 069)."""
