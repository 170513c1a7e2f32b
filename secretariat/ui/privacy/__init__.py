"""Personal data: one person, the register of requests, the list of the year, the times of keeping."""
