"""Provide the « Refaire… » dialog, which repeats an event once, monthly or for a whole season."""
