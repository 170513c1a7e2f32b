"""Talk to mail servers, web sites and phones. Knows no feature."""
