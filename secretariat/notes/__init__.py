"""What is written down about a member and what is left to do: notes, tasks, files."""
