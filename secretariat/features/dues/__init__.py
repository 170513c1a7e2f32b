"""Manage membership dues: scales, campaigns and payments."""

from secretariat.core.registry import Feature

FEATURE = Feature(package=__name__, depends_on=("association", "finance", "mail", "members", "tasks"))
