"""Find what a bank line may stand for, with one matcher for each kind of record."""
