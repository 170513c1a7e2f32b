"""Lay out and write PDF documents from plain dataclasses."""
