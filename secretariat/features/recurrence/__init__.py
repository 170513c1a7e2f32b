"""Plan future events and meetings by copying or repeating past ones."""

from secretariat.core.registry import Feature

FEATURE = Feature(package=__name__, depends_on=("association", "events", "meetings"))
