"""Define the states and closed lists of meetings."""

from __future__ import annotations

import enum

from secretariat.core.i18n import N_, TextChoices, get_choice_labels
from secretariat.features.association.rules import (
    MeetingKind,
)


class MeetingState(TextChoices):
    DRAFT = "draft", N_("To convene")
    CONVENED = "convened", N_("Convened")
    QUORUM_FAILED = "quorum_failed", N_("Quorum not reached")
    CLOSED = "closed", N_("Held")
    CANCELLED = "cancelled", N_("Cancelled")


class MinutesState(TextChoices):
    NONE = "none", N_("none")
    DRAFT = "draft", N_("draft")
    SEALED = "sealed", N_("sealed")


class MinutesKind(TextChoices):
    """Enumerate the titles of minutes, « Procès-verbal » and « Compte rendu », and of the minute book's errata."""

    MINUTES = "minutes", N_("Minutes")
    SHORT = "short", N_("Meeting notes")
    ERRATUM = "erratum", N_("Erratum")  # No longer written: a correction is a new version.


class AssemblyPart(TextChoices):
    """Enumerate the parts of a mixed assembly (AG-4)."""

    ORDINARY = "ordinary", N_("Ordinary part")
    EXTRAORDINARY = "extraordinary", N_("Extraordinary part")


class Ballot(TextChoices):
    """Enumerate the ways in which an agenda item is decided."""

    NONE = "none", N_("No vote")
    OPEN = "open", N_("Vote")
    SECRET = "secret", N_("Secret ballot")


class AttendanceStatus(TextChoices):
    PRESENT = "present", N_("Present")
    REMOTE = "remote", N_("Remote")
    REPRESENTED = "represented", N_("Represented")
    EXCUSED = "excused", N_("Excused")
    ABSENT = "absent", N_("Absent")


class DocumentState(enum.StrEnum):
    ATTACHED = "attached"
    EXPECTED = "expected"


# The values of a meeting's ``rank``.
FIRST_CONVOCATION = 1
SECOND_CONVOCATION = 2

ATTENDING_STATUSES = (AttendanceStatus.PRESENT, AttendanceStatus.REMOTE)
ATTENDING_OR_REPRESENTED = (*ATTENDING_STATUSES, AttendanceStatus.REPRESENTED)
ABSENT_OR_EXCUSED = (AttendanceStatus.ABSENT, AttendanceStatus.EXCUSED)
SERIES = {
    MeetingKind.ORDINARY: "AGO",
    MeetingKind.EXTRAORDINARY: "AGE",
    MeetingKind.MIXED: "AGM",
    MeetingKind.BOARD: "CA",
    MeetingKind.BUREAU: "BUR",
    MeetingKind.COMMISSION: "COM",
}


ENDED_MEETING_STATES = frozenset({MeetingState.CLOSED, MeetingState.QUORUM_FAILED, MeetingState.CANCELLED})
HELD_MEETING_STATES = ENDED_MEETING_STATES - {MeetingState.CANCELLED}
STATE_LABELS = get_choice_labels(MeetingState)
PRESENCE_LABELS = get_choice_labels(AttendanceStatus)
MINUTES_LABELS = get_choice_labels(MinutesState)
BALLOT_LABELS = get_choice_labels(Ballot)


def format_meeting_reference(kind: MeetingKind, year: int, number: int) -> str:
    """Return the reference of a meeting, e.g. ``2027-AGO-01``; ``year`` is its calendar year (AG-33)."""
    return f"{year:04d}-{SERIES[kind]}-{number:02d}"
