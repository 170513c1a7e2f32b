"""Manage tasks and their objectives, and the notes and files attached to members."""

from secretariat.core.registry import Feature
from secretariat.core.roles import Permission

FEATURE = Feature(package=__name__, depends_on=("association", "members"), permission=Permission.COMMON)
