"""Show the home page (« Accueil »): tasks, what to do and key figures."""

from secretariat.core.registry import Feature

FEATURE = Feature(package=__name__, depends_on=("tasks",))
