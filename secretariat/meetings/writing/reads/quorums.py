"""The quorum as minutes tell it: at the opening, then again wherever its figures or its rule are others (AG-22)."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime

from sqlalchemy.orm import Session

from secretariat.association.rules import QuorumBase
from secretariat.base.fields import made_from
from secretariat.meetings.reads.ruling import statutes_of_part
from secretariat.meetings.records import Meeting
from secretariat.meetings.voting.reads import moment_of_part
from secretariat.meetings.voting.records import Resolution
from secretariat.meetings.voting.rules.figures import QuorumThen
from secretariat.meetings.writing.rules.facts import QuorumFact


class Quorums:
    """Remembers what was told last; without a quorum at the opening nothing is told."""

    def __init__(self, session: Session, meeting: Meeting, opening: QuorumFact | None) -> None:
        self._session, self._meeting = session, meeting
        self._opening = self._last = opening

    def told(self, vote: Resolution, then: QuorumThen) -> tuple[QuorumFact | None, bool, bool]:
        """The quorum kept with a vote, whether its figures are others than those told last, and whether its rule is."""
        found, last = self._fact(vote, then), self._last
        self._last = found
        return found, _figures(found) != _figures(last), _rule(found) != _rule(last)

    def at(self, vote: Resolution, at: datetime) -> tuple[QuorumFact | None, bool]:
        """The quorum at an instant at which nothing was voted, and whether its rule is another than was told last."""
        meeting = self._meeting
        now = moment_of_part(self._session, meeting, vote.part, at, meeting.held_on, vote.agenda_item_id).quorum
        then = made_from(QuorumThen, now)
        found = self._fact(vote, then)
        return found, _rule(found) != _rule(self._last)

    def _fact(self, vote: Resolution, then: QuorumThen) -> QuorumFact | None:
        if self._opening is None:
            return None
        found = replace(
            self._opening,
            base=then.base,
            threshold=then.threshold,
            counted=then.counted,
            counts_votes=then.counts_votes,
            is_reached=then.threshold is None or then.counted >= then.threshold,
        )
        statutes = statutes_of_part(self._session, self._meeting, vote.part, vote.agenda_item_id)
        return replace(
            found,
            fraction=statutes.quorum,
            is_strict=statutes.quorum_is_strict,
            counts_up_to_date=statutes.quorum_base is QuorumBase.ROLL_UP_TO_DATE,
            is_plus_one=statutes.quorum_plus_one,
            floor=statutes.quorum_floor,
            cap=statutes.quorum_cap,
            counts_represented=statutes.quorum_counts_represented and statutes.proxies_allowed,
            article=statutes.articles.get("quorum", ""),
        )


def _figures(quorum: QuorumFact | None) -> tuple[object, ...]:
    return (quorum.base, quorum.threshold, quorum.counted) if quorum is not None else ()


def _rule(quorum: QuorumFact | None) -> tuple[object, ...]:
    return (quorum.fraction, quorum.is_strict, quorum.article) if quorum is not None else ()
