"""Turn the cells of a list into plain lines about dues, without reading the database."""
