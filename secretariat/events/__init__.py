"""Manage events, registrations and attendance."""
