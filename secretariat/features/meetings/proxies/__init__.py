"""Manage the proxies by which members let someone else vote for them."""
