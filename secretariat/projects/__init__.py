"""Projects that members carry and a committee labels."""
