"""Show the « Réunions & PV » tab for meetings and their minutes."""
