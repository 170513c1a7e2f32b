"""Read the electoral roll of a meeting."""

from __future__ import annotations

from secretariat.application import Application
from secretariat.features.meetings.text.meeting_phrases import format_no_vote


def lines(app: Application, meeting_id: int) -> dict[str, str]:
    """Return by name ``"votes"`` for each voter, and the reason for each member who may not vote."""
    return {
        entry.name: "votes" if entry.may_vote else format_no_vote(entry.reasons)
        for entry in app.meetings.roll(meeting_id).entries
    }
