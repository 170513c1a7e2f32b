"""Manage the notes, tasks and files attached to members."""
