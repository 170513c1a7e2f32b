"""Manage meetings: agenda, electoral roll, convocations and minutes."""
