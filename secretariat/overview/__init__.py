"""Provide read-only views of members joined with dues, meetings and events, for screens and exports."""
