"""Manage press and partner contacts, press releases and media coverage."""
