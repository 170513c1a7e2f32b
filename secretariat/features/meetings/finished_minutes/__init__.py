"""Define and read the versions of finished minutes, formal or short, and their seals (decision 050)."""
