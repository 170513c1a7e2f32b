"""Show the annual report and members' yearly summaries."""
