"""Manage organisations and persons with their memberships, contacts and history."""
