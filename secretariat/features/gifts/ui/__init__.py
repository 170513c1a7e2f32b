"""Show the gifts, their donors and their tax receipts."""
