"""Subsidies, from the request to the last euro."""
