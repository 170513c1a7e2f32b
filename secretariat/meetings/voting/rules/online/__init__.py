"""Votes that come from an online tool: what its files mean, who voted, what is counted (decision 047)."""
