"""Drive the program and time it. Each scenario runs in a process of its own."""
