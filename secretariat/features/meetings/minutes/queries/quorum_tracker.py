"""Follow the quorum from vote to vote, so that the minutes state it again only when it changed."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime
from functools import cached_property
from typing import NamedTuple

from sqlalchemy.orm import Session

from secretariat.features.association.rules import QuorumBase
from secretariat.features.meetings.minutes.rules.meeting_facts import QuorumFact
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.voting import Resolution
from secretariat.features.meetings.queries.applicable_statutes import load_statutes_for_subject
from secretariat.features.meetings.queries.live_meeting import load_live_meeting_record
from secretariat.features.meetings.voting.queries.vote_attendance import load_attendance_at
from secretariat.features.meetings.voting.rules.result_snapshots import QuorumSnapshot


class VoteQuorum(NamedTuple):
    """Hold the quorum of a vote, and how it differs from the last one stated in the minutes."""

    quorum: QuorumFact | None
    has_new_figures: bool
    has_new_rule: bool


class QuorumTracker:
    """Remember the last quorum stated in the minutes. Without an opening quorum, none is stated."""

    def __init__(self, session: Session, meeting: Meeting, opening: QuorumFact | None) -> None:
        self._session = session
        self._meeting = meeting
        self._opening = opening
        self._last = opening

    @cached_property
    def _follows_list(self) -> bool:
        sitting = load_live_meeting_record(self._session, self._meeting.id)
        return sitting is None or sitting.opened_at is None

    def record_vote_quorum(self, vote: Resolution, snapshot: QuorumSnapshot) -> VoteQuorum:
        """Remember a vote's stored quorum, and compare it with the previous one."""
        meeting = self._meeting
        if vote.stated is not None and vote.closed_at is not None and self._follows_list:
            # The list may have been completed since the vote was typed.
            listed = load_attendance_at(
                self._session, meeting, vote.part, vote.closed_at, meeting.held_on, vote, from_list=True
            )
            snapshot = QuorumSnapshot.from_count(listed.quorum)

        quorum = self._build_fact(vote, snapshot)
        last = self._last
        self._last = quorum
        return VoteQuorum(
            quorum,
            has_new_figures=_get_figures_key(quorum) != _get_figures_key(last),
            has_new_rule=_get_rule_key(quorum) != _get_rule_key(last),
        )

    def load_quorum_at(self, vote: Resolution, instant: datetime) -> tuple[QuorumFact | None, bool]:
        """Return (quorum, rule changed) at an instant when a resolution was not put to the vote."""
        meeting = self._meeting
        listed = load_attendance_at(self._session, meeting, vote.part, instant, meeting.held_on, vote, from_list=True)
        quorum = self._build_fact(vote, QuorumSnapshot.from_count(listed.quorum))
        return quorum, _get_rule_key(quorum) != _get_rule_key(self._last)

    def load_special_quorum(self, vote: Resolution, instant: datetime) -> QuorumFact | None:
        """Return the quorum of a vote without figures, if its rule is not that of the opening."""
        if self._opening is None:
            return None
        quorum, _has_new_rule = self.load_quorum_at(vote, instant)
        return quorum if _get_rule_key(quorum) != _get_rule_key(self._opening) else None

    def _build_fact(self, vote: Resolution, snapshot: QuorumSnapshot) -> QuorumFact | None:
        if self._opening is None:
            return None
        # Totals count for nothing while the membership is unknown, and the checks of the minutes ask for it.
        if self._meeting.totals is not None and not snapshot.counted:
            return None

        quorum = replace(
            self._opening,
            base=snapshot.base,
            threshold=snapshot.threshold,
            counted=snapshot.counted,
            reason=snapshot.reason,
            is_in_doubt=False,
            counts_votes=snapshot.counts_votes,
            is_reached=snapshot.threshold is None or snapshot.counted >= snapshot.threshold,
        )

        statutes = load_statutes_for_subject(self._session, self._meeting, vote.part, vote.subject)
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
