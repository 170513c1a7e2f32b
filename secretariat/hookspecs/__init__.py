"""Declare the hooks that any feature may implement, and the types that they exchange.

A hook that only concerns one feature's own types is declared in that feature's ``hookspecs`` module instead.
"""
