"""Parse bank statements into common lines, with one module per format."""
