"""What merging, separating and changing firm write."""
