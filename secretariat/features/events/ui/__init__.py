"""Show the « Événements » tab: month view, event list, and one event with its check-in."""
