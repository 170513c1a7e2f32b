"""The desk for the files of online voting tools (pictures 30)."""
