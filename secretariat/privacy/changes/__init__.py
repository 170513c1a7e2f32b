"""What anonymising writes: in the tables, in the files and in the journal, past all that would keep a copy."""
