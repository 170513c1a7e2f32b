"""Record the statutes through twenty fill-in-the-blank questions, and preview their effects."""
