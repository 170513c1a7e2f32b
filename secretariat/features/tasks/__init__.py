"""Manage the notes, tasks and files attached to members."""

from secretariat.core.registry import Feature

FEATURE = Feature(package=__name__, depends_on=("association", "members"))
