"""Hold the pure rules by which meetings are planned."""
