"""Provide the « Financements » screens, which track grants from application to final payment."""
