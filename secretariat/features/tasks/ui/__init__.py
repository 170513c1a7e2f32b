"""Show and edit a member's notes, tasks, timeline and files."""
