"""Seasons: the events and meetings to come, made from those that worked."""
