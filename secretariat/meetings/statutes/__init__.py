"""The statutes by interview: twenty sentences with blanks, and what the answers give for the next assembly."""
