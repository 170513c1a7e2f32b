"""Build a past, read it, and change the present: the parts of ``tests/scenarios/test_past_is_stable.py``."""
