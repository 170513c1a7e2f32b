"""Say how full a class is."""

from secretariat.core.i18n import _, ngettext
from secretariat.features.dues.rows.class_places import ClassPlaces


def format_occupancy(enrolled_count: int, capacity: int) -> str:
    """Format a phrase such as « 16 inscrits pour 15 places »."""
    pupils = ngettext("{count} pupil enrolled", "{count} pupils enrolled", enrolled_count)
    return ngettext("{pupils} for {count} place", "{pupils} for {count} places", capacity, pupils=pupils)


def format_former_pupils(count: int) -> str:
    """Format a phrase such as « 3 anciens élèves à renouveler »; empty for none."""
    return ngettext("{count} former pupil to renew", "{count} former pupils to renew", count) if count else ""


def format_waiting_count(count: int) -> str:
    """Format a phrase such as « 2 personnes en attente »; empty for none."""
    return ngettext("{count} person waiting", "{count} people waiting", count) if count else ""


def format_overfull_class(places: ClassPlaces) -> str:
    """Format the sentence that says that a class has more pupils than places."""
    occupancy = format_occupancy(places.enrolled_count, places.capacity or 0)
    return _("The class “{name}” now has {occupancy}.", name=places.name, occupancy=occupancy)
