"""Describe the fields of a member for forms, lists, imports and exports, and read and format their values."""
