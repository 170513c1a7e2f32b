"""Show the home page (« Accueil »)."""
