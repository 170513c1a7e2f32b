"""Manage the association's own data: identity, signatories, statutes and letter templates."""

from secretariat.core.registry import Feature
from secretariat.core.roles import Permission

FEATURE = Feature(package=__name__, permission=Permission.COMMON)
