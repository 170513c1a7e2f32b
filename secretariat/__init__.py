"""Secrétariat, a desktop program for the administration of French associations."""

__version__ = "0.1.0"
