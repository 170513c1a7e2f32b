"""Lay out the report PDFs."""
