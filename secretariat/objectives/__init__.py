"""The objectives that an assembly voted, and the actions that serve them."""
