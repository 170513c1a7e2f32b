"""Provide utilities for all packages, with no dependency on Qt, the database layer or other project packages."""
