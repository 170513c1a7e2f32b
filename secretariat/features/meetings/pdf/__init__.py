"""Lay out the meeting PDFs."""
