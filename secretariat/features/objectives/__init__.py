"""Track the objectives voted by general assemblies and the actions taken towards them."""

from secretariat.core.registry import Feature

FEATURE = Feature(package=__name__, depends_on=("association", "committees", "meetings", "members"))
