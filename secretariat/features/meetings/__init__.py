"""Manage meetings: agenda, electoral roll, convocations and minutes."""

from secretariat.core.registry import Feature

FEATURE = Feature(
    package=__name__, depends_on=("association", "committees", "dues", "events", "mail", "members", "tasks")
)
