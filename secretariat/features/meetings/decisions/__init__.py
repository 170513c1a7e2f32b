"""Track the action items decided in meetings."""
