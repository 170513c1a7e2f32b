"""Measure what users wait for, each figure beside a baseline. See ``docs/performance.md``."""
