"""Interpret the files of e-voting tools: map columns, identify voters, count ballots.

See docs/design/meetings.md#online-votes.
"""
