"""Manage the rules, counts and results of resolutions and elections."""
