"""Manage organisations and persons with their memberships, contacts and history."""

from secretariat.core.registry import Feature
from secretariat.core.roles import Permission

FEATURE = Feature(package=__name__, depends_on=("association",), permission=Permission.COMMON)
