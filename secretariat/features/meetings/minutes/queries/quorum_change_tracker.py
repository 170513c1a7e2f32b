"""Track the quorum so that the minutes restate it whenever its figures or rule change (AG-22)."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime

from sqlalchemy.orm import Session

from secretariat.core.field_copying_and_validation import copy_fields
from secretariat.features.association.rules import QuorumBase
from secretariat.features.meetings.minutes.rules.meeting_facts import QuorumFact
from secretariat.features.meetings.models import Meeting
from secretariat.features.meetings.queries.applicable_statutes import load_statutes_for_part
from secretariat.features.meetings.voting.models import Resolution
from secretariat.features.meetings.voting.queries import load_attendance_at
from secretariat.features.meetings.voting.rules.result_snapshots import QuorumSnapshot


class QuorumTracker:
    """Remember the last quorum stated in the minutes. Without an opening quorum, none is stated."""

    def __init__(self, session: Session, meeting: Meeting, opening: QuorumFact | None) -> None:
        self._session, self._meeting = session, meeting
        self._opening = self._last = opening

    def record_vote_quorum(self, vote: Resolution, snapshot: QuorumSnapshot) -> tuple[QuorumFact | None, bool, bool]:
        """Remember a vote's stored quorum and return (quorum, figures changed, rule changed)."""
        quorum, last = self._build_fact(vote, snapshot), self._last
        self._last = quorum
        return quorum, _get_figures_key(quorum) != _get_figures_key(last), _get_rule_key(quorum) != _get_rule_key(last)

    def load_quorum_at(self, vote: Resolution, instant: datetime) -> tuple[QuorumFact | None, bool]:
        """Return (quorum, rule changed) at an instant when a resolution was not put to the vote."""
        meeting = self._meeting
        now = load_attendance_at(
            self._session, meeting, vote.part, instant, meeting.held_on, vote.agenda_item_id
        ).quorum
        snapshot = copy_fields(QuorumSnapshot, now)
        quorum = self._build_fact(vote, snapshot)
        return quorum, _get_rule_key(quorum) != _get_rule_key(self._last)

    def _build_fact(self, vote: Resolution, snapshot: QuorumSnapshot) -> QuorumFact | None:
        if self._opening is None:
            return None
        quorum = replace(
            self._opening,
            base=snapshot.base,
            threshold=snapshot.threshold,
            counted=snapshot.counted,
            counts_votes=snapshot.counts_votes,
            is_reached=snapshot.threshold is None or snapshot.counted >= snapshot.threshold,
        )
        statutes = load_statutes_for_part(self._session, self._meeting, vote.part, vote.agenda_item_id)
        return replace(
            quorum,
            fraction=statutes.quorum,
            is_strict=statutes.quorum_is_strict,
            counts_up_to_date=statutes.quorum_base is QuorumBase.ROLL_UP_TO_DATE,
            is_plus_one=statutes.quorum_plus_one,
            floor=statutes.quorum_floor,
            cap=statutes.quorum_cap,
            counts_represented=statutes.quorum_counts_represented and statutes.proxies_allowed,
            article=statutes.articles.get("quorum", ""),
        )


def _get_figures_key(quorum: QuorumFact | None) -> tuple[object, ...]:
    return (quorum.base, quorum.threshold, quorum.counted) if quorum is not None else ()


def _get_rule_key(quorum: QuorumFact | None) -> tuple[object, ...]:
    return (quorum.fraction, quorum.is_strict, quorum.article) if quorum is not None else ()
