"""Manage tasks and their objectives, and the notes and files attached to members."""

from secretariat.core.registry import Feature

FEATURE = Feature(package=__name__, depends_on=("association", "members"))
