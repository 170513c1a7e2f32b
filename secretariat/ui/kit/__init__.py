"""Provide the building blocks of ordinary screens: lists, forms, inspectors and settings sections."""
