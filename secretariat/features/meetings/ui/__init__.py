"""Show the « Réunions » tab for meetings and their minutes."""
