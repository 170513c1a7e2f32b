"""Provide the members tab (« Adhérents »): member list, inspector, editor and dialogs."""
