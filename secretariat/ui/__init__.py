"""Provide the toolkit that screens are built from: theme, widgets, forms, dialogs and background jobs."""
