"""Interpret the files of e-voting tools: map columns, identify voters, count ballots (decision 047)."""
