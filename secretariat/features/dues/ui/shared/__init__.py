"""Provide the payer picker that the screens of other features may use."""
