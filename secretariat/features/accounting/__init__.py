"""Turn the book into the accountant's journal, export it, and lock periods."""

from secretariat.core.registry import Feature

FEATURE = Feature(package=__name__, depends_on=("association", "dues", "finance", "members"))
