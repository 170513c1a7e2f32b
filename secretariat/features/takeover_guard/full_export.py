"""Say why related members add nothing to the full export."""

from secretariat.features.association.export_archive import NOT_EXPORTED
from secretariat.features.takeover_guard import FEATURE

NOT_EXPORTED.add(
    FEATURE, "It has no table. Relations between voters are never stored (docs/design/meetings.md#related-voters)."
)
