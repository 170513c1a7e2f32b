"""Define whom a line of a participant list may refer to, and why."""

from __future__ import annotations

import enum
from typing import NamedTuple

from secretariat.core.i18n import N_, TextChoices
from secretariat.features.events.rules.participant_import.participant_line import (
    ParticipantLine,
)


class ParticipantMatchReason(TextChoices):
    """List the ways a participant was identified, and the reasons why the user must choose."""

    TICKET = "ticket", N_("Ticket")
    EMAIL = "email", N_("E-mail")
    NAME_AND_FIRM = "name_and_firm", N_("Name, company")
    NAME = "name", N_("Name")
    COLLEAGUES = "colleagues", N_("Their colleagues")
    NEW_CONTACT = "new_contact", N_("New contact")
    GUEST = "guest", N_("Guest")
    CHOSEN = "chosen", N_("Your choice")
    NAMESAKES = "namesakes", N_("Several with this name")
    NEAR = "near", N_("Similar name")
    OTHER_FIRM = "other_firm", N_("Another company")
    PAYER = "payer", N_("Buyer")
    FIRM = "firm", N_("Company to confirm")
    NUMBER = "number", N_("Member number")


FIRM_QUESTIONS = frozenset({ParticipantMatchReason.PAYER, ParticipantMatchReason.FIRM})
"""The reasons for asking whether a new person is from a firm of the directory."""


class ParticipantCandidateKind(enum.Enum):
    """Classify a candidate: in the directory, to be added as a contact, or a guest.

    ``SAME`` and ``OTHER`` are the two choices for a name that occurs twice.
    """

    KNOWN = enum.auto()
    NEW_CONTACT = enum.auto()
    GUEST = enum.auto()
    SAME = enum.auto()
    OTHER = enum.auto()


class ParticipantCandidate(NamedTuple):
    """Hold a person that a line may refer to; ``emails`` come from the directory."""

    kind: ParticipantCandidateKind
    name: str
    person_id: int | None = None
    organisation_id: int | None = None
    organisation_name: str = ""
    function: str = ""
    emails: tuple[str, ...] = ()
    is_feminine: bool = False

    @property
    def key(self) -> str:
        """Return the string that identifies this candidate in the user's answers."""
        return f"{self.kind.name}:{self.person_id}:{self.organisation_id}"


class ParticipantMatch(NamedTuple):
    """Hold a line and its candidates; the first candidate is the match if ``is_sure``."""

    line: ParticipantLine
    reason: ParticipantMatchReason
    choices: tuple[ParticipantCandidate, ...]
    is_sure: bool = True

    @property
    def best_choice(self) -> ParticipantCandidate:
        return self.choices[0]
