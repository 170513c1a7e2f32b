"""Provide the modal dialogs shared by all screens."""
