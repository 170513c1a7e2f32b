"""Show and edit objectives and their actions."""
