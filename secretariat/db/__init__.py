"""Open, write, undo, migrate and back up the database, in a file or on a server."""
