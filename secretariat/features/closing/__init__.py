"""Turn the book into the accountant's journal, export it, and lock periods."""

from secretariat.core.registry import Feature
from secretariat.core.roles import Permission

FEATURE = Feature(
    package=__name__, depends_on=("association", "dues", "ledger", "members"), permission=Permission.MONEY
)
