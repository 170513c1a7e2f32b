"""Click and type at random in the real window, and report what breaks. CONTRIBUTING.md explains how to run it."""
