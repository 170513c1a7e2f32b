"""Secrétariat, a desktop program for the administration of French associations."""

__version__ = "2.1.0"
