"""Derive the accounts from dues, payments and bank lines, export them for the accountant and lock periods."""
