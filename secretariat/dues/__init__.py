"""Manage membership dues: scales, campaigns, invoices and payments."""
