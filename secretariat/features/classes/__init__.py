"""List the classes of a season, edit their schedules, and print their lists and the timetable.

The tables are in ``dues``, which prices the classes and enrols their pupils.
"""

from secretariat.core.registry import Feature

FEATURE = Feature(package=__name__, depends_on=("association", "dues", "mail", "members"))
