"""Register what the gifts feature contributes to the rest of the program."""
