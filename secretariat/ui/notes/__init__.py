"""What is noted of a member, and what is left to do: composer, tasks, journal, files."""
