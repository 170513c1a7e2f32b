"""Compute majorities, college weighting, election rounds and electorates, without the database."""
