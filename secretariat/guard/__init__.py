"""Before an assembly: what members have in common, as facts for the board."""
