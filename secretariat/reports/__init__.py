"""Produce the annual activity report and each member's yearly summary."""
