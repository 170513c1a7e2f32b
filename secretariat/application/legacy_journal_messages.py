"""Keep in the catalogues the messages that are no longer written but remain in the journals of older files."""

from __future__ import annotations

from secretariat.core.i18n import N_

RETIRED_MESSAGES = (
    N_("Notes on the upgrade read"),
    N_("Press release deleted"),
    N_("Press release recorded"),
)
