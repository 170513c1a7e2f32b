"""Personal data: all that is held on one person, for how long, its erasure, and the register of requests."""
