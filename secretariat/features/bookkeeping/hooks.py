"""Register what the bookkeeping feature contributes to the rest of the program."""
