"""Derive the accounts from dues, payments and bank lines, export them for the accountant and lock periods."""

from secretariat.core.registry import Feature

FEATURE = Feature(package=__name__, depends_on=("association", "dues", "finance", "members"))
