"""Provide the global full-text search of the database (« Rechercher partout », docs/design/window.md#search)."""

from secretariat.core.registry import Feature

FEATURE = Feature(
    package=__name__, depends_on=("association", "dues", "events", "ledger", "meetings", "members", "tasks")
)
