"""Build the facts of a sample meeting, for the tests that write minutes."""

from __future__ import annotations

from datetime import date, time

from secretariat.features.association.rules import MeetingKind
from secretariat.features.meetings.minutes.rules.meeting_facts import (
    AttendanceFact,
    HeldProxiesFact,
    ItemFact,
    MeetingFacts,
    QuorumFact,
    ResolutionFact,
)
from secretariat.features.meetings.rules.vote_enums import ResolutionState
from secretariat.features.meetings.text.name_formatting import FormattedName, build_formatted_name
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.members.rules.members import Channel

WOMAN = build_formatted_name("Hélène Fournier", "Madame")
MAN = build_formatted_name("Karim Khelifi", "Monsieur")


def vote(
    tally: VoteTally | None = None,
    state: ResolutionState = ResolutionState.ADOPTED,
    **values: object,
) -> ResolutionFact:
    return ResolutionFact(
        number=1,
        title="Comptes 2026",
        text="L’assemblée approuve les comptes.",
        state=state,
        tally=tally,
        **values,  # type: ignore[arg-type]
    )


QUORUM = QuorumFact(base=178, threshold=45, room=31, remote=12, represented=9, counted=52, is_reached=True)


def meeting(**values: object) -> MeetingFacts:
    base: dict[str, object] = {
        "association": "Arvenne Numérique",
        "registered_office": "8, place des Ateliers, 63000 Clairvent",
        "kind": MeetingKind.ORDINARY,
        "body": "Assemblée générale",
        "held_on": date(2027, 6, 17),
        "starts": time(18, 30),
        "opened_at": time(18, 30),
        "closed_at": time(20, 15),
        "place": "Amphi Cassin, Clairvent",
        "convened_by": "La présidente",
        "convened_on": (date(2027, 6, 1),),
        "channels": (Channel.EMAIL, Channel.PAPER),
        "agenda": ("Comptes 2026",),
        "chair": WOMAN,
        "secretary": MAN,
        "attendance": AttendanceFact(
            room=(WOMAN, MAN),
            represented=(FormattedName(text="Tramontane"),),
            held_proxies=(HeldProxiesFact(holder=WOMAN, givers=(MAN,)),),
        ),
        "quorum": QUORUM,
        "items": (ItemFact(number=1, title="Comptes 2026", resolutions=(vote(VoteTally(for_count=52)),)),),
    }
    return MeetingFacts(**(base | values))  # type: ignore[arg-type]
