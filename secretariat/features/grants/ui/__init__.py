"""Provide the « Subventions » screens, which track grants from application to final payment."""
