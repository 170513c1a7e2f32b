"""Manage the association's mail: templates, outbox and delivery records."""

from secretariat.core.registry import Feature
from secretariat.core.roles import Permission

FEATURE = Feature(package=__name__, depends_on=("association", "members"), permission=Permission.COMMON)
