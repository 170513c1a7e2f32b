"""Generate the money of a club over two seasons, and enter it in several ways."""
