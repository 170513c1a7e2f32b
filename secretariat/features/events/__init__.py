"""Manage events, registrations and attendance."""

from secretariat.core.registry import Feature

FEATURE = Feature(package=__name__, depends_on=("association", "dues", "finance", "mail", "members"))
