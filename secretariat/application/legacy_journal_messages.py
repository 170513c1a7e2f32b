"""Keep in the catalogues the messages that are no longer written but remain in the journals of older files."""

from __future__ import annotations

from secretariat.core.i18n import N_

RETIRED_MESSAGES = (
    N_("Certificate {number} issued"),
    N_("Certificates {first} to {last} issued"),
    N_("Hourly rate from {date} changed"),
    N_("Label rules changed"),
    N_("Letter of week {week} begun"),
    N_("Letter of week {week} changed"),
    N_("Lobbying contact deleted"),
    N_("Lobbying contact recorded"),
    N_("No letter in week {week}"),
    N_("Notes on the upgrade read"),
    N_("Opinion on “{title}” written"),
    N_("Press release deleted"),
    N_("Press release recorded"),
    N_("Project “{title}” is admissible"),
    N_("Project “{title}” put on the agenda"),
    N_("Project “{title}” resumed"),
    N_("Project “{title}” stopped"),
    N_("Project “{title}” taken off the agenda"),
    N_("Rapporteurs appointed for “{title}”"),
    N_("Scores for “{title}” saved"),
    N_("Update on “{title}” deleted"),
    N_("Update on “{title}” saved"),
    N_("{time} recorded from attendance"),
    N_("“{file}” attached"),
    N_("“{title}” corrected, signatures kept"),
    N_("“{title}”: version {number} recorded"),
    N_("“{title}”: version {number} removed"),
)
