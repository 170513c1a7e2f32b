"""Lay out the event PDFs."""
