"""Manage the association's committees (board, bureau, commissions, clubs), mandates and volunteer hours."""

from secretariat.core.registry import Feature

FEATURE = Feature(package=__name__, depends_on=("accounting", "association", "dues", "events", "members"))
