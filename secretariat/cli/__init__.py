"""Provide the toolkit that commands are built from: their context, common options and console output."""
