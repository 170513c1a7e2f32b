"""Provide helpers shared by several kinds of tests."""
