"""Labelled projects: their list, one of them step by step, their forms."""
