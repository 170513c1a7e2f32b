"""Run a meeting in progress: opening, check-ins, departures, live quorum and closing."""
