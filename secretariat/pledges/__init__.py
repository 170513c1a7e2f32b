"""Charters and manifestos: their versions, and who signed which."""
