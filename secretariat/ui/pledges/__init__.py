"""« Engagements »: charters and manifestos, and who signed them."""
