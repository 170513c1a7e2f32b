"""Keep in the catalogues the messages that are no longer written but remain in the journals of older files."""

from __future__ import annotations

from secretariat.core.i18n import N_

RETIRED_MESSAGES = (
    N_("Vote on the scale saved"),
    N_("Resolution {number}: proposal {letter} selected"),
    N_("Resolution {number}: version {letter} selected"),
    N_("Resolution {number}: round closed"),
    N_("Tie on resolution {number} broken"),
    N_("Voting method of resolution {number} changed"),
    N_("Action “{name}” changed"),
    N_("Action “{name}” recorded"),
    N_("Action “{name}” removed"),
    N_("Closing of the office recorded"),
    N_("Closing of the office removed"),
    N_("Consent of {name} withdrawn"),
    N_("Domain {name} removed"),
    N_("Domain {name} renamed"),
    N_("Event “{title}” named"),
    N_("Expense “{label}” taken off “{title}”"),
    N_("Expenses of the year before taken over"),
    N_("First month of the season changed"),
    N_("Objective “{title}” recorded"),
    N_("Resolution {number} withdrawn"),
    N_("Resolution {number}: unanimous"),
    N_("Resolution “{title}” moved"),
    N_("Resolution “{title}” removed"),
    N_("States recorded ahead take effect"),
    N_("The {year} dues are now owed"),
    N_("{count} events created or named"),
    N_("{count} events named"),
)
