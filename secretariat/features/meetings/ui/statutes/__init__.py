"""Show « Vos statuts », where the association's rules are entered and edited as twenty questions."""
