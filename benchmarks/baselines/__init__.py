"""Do the same jobs as the program with ordinary tools, for comparison."""
