"""Format the texts of mail."""
