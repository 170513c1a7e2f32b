"""Show what an earlier version stored and no field holds any more (docs/design/storage.md#schema)."""

from secretariat.core.registry import Feature
from secretariat.core.roles import Permission

FEATURE = Feature(package=__name__, depends_on=("association", "members"), permission=Permission.COMMON)
