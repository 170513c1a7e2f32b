"""Talk to mail servers and web sites. Knows no feature."""
