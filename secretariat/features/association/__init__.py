"""Manage the association's own data: identity, signatories, statutes and letter templates."""

from secretariat.core.registry import Feature

FEATURE = Feature(package=__name__)
