"""Show the home page (« Accueil »): tasks, what to do and key figures; and hand the association over."""

from secretariat.core.registry import Feature

FEATURE = Feature(
    package=__name__, depends_on=("association", "committees", "dues", "ledger", "meetings", "members", "tasks")
)
