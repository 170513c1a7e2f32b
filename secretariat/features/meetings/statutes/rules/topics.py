"""Define the rules of the statutes that are asked only when they first matter (docs/design/meetings.md#statutes)."""

from __future__ import annotations

from collections.abc import Mapping

from secretariat.core.i18n import N_
from secretariat.core.structs import Struct
from secretariat.features.association.rules import ASSEMBLIES, MeetingKind
from secretariat.features.meetings.statutes.rules import blanks
from secretariat.features.meetings.statutes.rules.blanks import Blank


class RuleTopic(Struct, frozen=True, kw_only=True, eq=False):
    """Describe rules that are asked together, as blanks by label.

    The answers of an assembly are stored under ``assembly_kind``. ``derived`` names the rules of a meeting that are
    computed from them.
    """

    question: str
    blanks: Mapping[str, Blank]
    assembly_kind: MeetingKind = MeetingKind.ORDINARY
    kinds: frozenset[MeetingKind] = ASSEMBLIES
    derived: tuple[str, ...] = ()

    @property
    def names(self) -> tuple[str, ...]:
        return tuple(name for blank in self.blanks.values() for name in blank.names)


_QUORUM = (*blanks.QUORUM.names, "quorum_floor", "quorum_cap")

AMENDMENT = RuleTopic(
    question=N_("What do your statutes say about changing them?"),
    blanks={
        N_("The statutes are changed"): blanks.AMENDING_ASSEMBLY,
        N_("Quorum"): blanks.AMENDMENT_QUORUM,
        N_("Majority"): blanks.MAJORITY,
        N_("Base of the majority"): blanks.MAJORITY_BASE,
    },
    assembly_kind=MeetingKind.EXTRAORDINARY,
    derived=_QUORUM,
)
DISSOLUTION = RuleTopic(
    question=N_("What do your statutes say about dissolution?"),
    blanks={
        N_("Dissolution is decided"): blanks.DISSOLVING_ASSEMBLY,
        N_("Quorum"): blanks.DISSOLUTION_QUORUM,
        N_("Majority"): blanks.DISSOLUTION_MAJORITY,
        N_("Base of the majority"): blanks.DISSOLUTION_MAJORITY_BASE,
    },
    assembly_kind=MeetingKind.EXTRAORDINARY,
    derived=_QUORUM,
)
SECOND_MEETING = RuleTopic(
    question=N_("What do your statutes say if the quorum is not reached?"),
    blanks={N_("A second assembly meets"): blanks.SECOND_DELAY, N_("It may decide"): blanks.SECOND_QUORUM},
    derived=(*_QUORUM, "statutes_quorum", "dissolution_quorum"),
)
VIDEO = RuleTopic(
    question=N_("What do your statutes say about video?"), blanks={N_("Members attending by video"): blanks.VIDEO}
)
ONLINE_VOTES = RuleTopic(
    question=N_("What do your statutes say about voting online or by post?"),
    blanks={
        N_("Online voting"): blanks.ONLINE_VOTING,
        N_("Postal voting"): blanks.POSTAL_VOTING,
        N_("Absent members who voted in this way"): blanks.ONLINE_QUORUM,
    },
    kinds=frozenset(MeetingKind),
)
TIE = RuleTopic(
    question=N_("What do your statutes say about a tied vote?"),
    blanks={N_("The chair’s vote"): blanks.CASTING_VOTE},
    kinds=ASSEMBLIES | {MeetingKind.BOARD, MeetingKind.BUREAU},
)
